package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// [Permit#holds].
final class PermitTest {

    private static final Subject ALICE = new Subject("alice");

    private final SwitchableAuthorizer rules = new SwitchableAuthorizer();
    private final Permit permit = permit("log.v1.Log/Produce", rules);

    @Test
    void holdsWhileTheRulesPermitIt() {
        assertThat(permit.holds()).as("holds() while the rules permit the call").isTrue();

        rules.permitAll(false);
        assertThat(permit.holds()).as("holds() after the right was revoked").isFalse();

        rules.permitAll(true);
        assertThat(permit.holds()).as("holds() after the right was restored").isTrue();
    }

    @Test
    void asksOnceWhileTheRulesDoNotChange() {
        for (int i = 0; i < 100; i++) {
            assertThat(permit.holds()).as("holds() while the rules permit the call").isTrue();
        }

        assertThat(rules.asked).as("how often the rules were asked").hasValue(1);
    }

    @Test
    void asksAgainAfterAnyChange() {
        permit.holds();

        rules.permitAll(true);
        permit.holds();

        assertThat(rules.asked).as("how often the rules were asked").hasValue(2);
    }

    @Test
    void needsOnlyOneOfSeveralActions() {
        Permit servers = permit("log.v1.Log/GetServers", only(Action.PRODUCE));

        assertThat(servers.holds()).as("holds() with one of two actions").isTrue();
        assertThat(permit("log.v1.Log/Consume", only(Action.PRODUCE)).holds())
                .as("holds() with another action")
                .isFalse();
    }

    // The rules change after the answer was given, before it is stored.
    @Test
    void asksAgainWhenTheRulesChangeMeanwhile() {
        Permit racing =
                permit(
                        "log.v1.Log/Produce",
                        new Rules() {
                            @Override
                            public boolean permits(Subject subject, String object, Action action) {
                                boolean answer = rules.permits(subject, object, action);
                                rules.permitAll(false);
                                return answer;
                            }
                        });

        assertThat(racing.holds()).as("holds() at first").isTrue();
        assertThat(racing.holds())
                .as("holds() after the rules changed during the last question")
                .isFalse();
    }

    private abstract class Rules implements Authorizer {

        @Override
        public long generation() {
            return rules.generation();
        }
    }

    private Authorizer only(Action permitted) {
        return new Rules() {
            @Override
            public boolean permits(Subject subject, String object, Action action) {
                return action == permitted;
            }
        };
    }

    private static Permit permit(String method, Authorizer rules) {
        return new Permit(rules, ALICE, AccessTable.STANDARD.of(method).orElseThrow());
    }
}
