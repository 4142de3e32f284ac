package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;

/// Which rules get a warning, and which need nodes that read denials.
final class RuleChecksTest {

    private static final RuleEntry READ = TestRules.parse("app groups/a read").getFirst();

    @Test
    void showsEveryBindingOfKafkaAsOneLine() {
        assertThat(
                        List.of(
                                READ.toBuilder().setPrincipal("Group:app").build(),
                                READ.toBuilder()
                                        .setOperation(Operation.OPERATION_CLUSTER_ACTION)
                                        .build(),
                                READ.toBuilder()
                                        .setResource(RuleEntry.Resource.RESOURCE_USER)
                                        .build()))
                .allMatch(rule -> RuleLines.show(List.of(rule)).size() == 1);
    }

    private static String warnings(RuleEntry.Builder rule) {
        return RuleChecks.warnings(rule.build()).toList().toString();
    }

    @Test
    void warnsOfWhatARuleDoesNotDo() {
        assertThat(RuleChecks.warnings(READ)).isEmpty();
        assertThat(warnings(READ.toBuilder().setPrincipal("User:anonymous")))
                .contains("in capitals");
        assertThat(warnings(READ.toBuilder().setPrincipal("User:app\r")))
                .contains("control character");
        assertThat(warnings(READ.toBuilder().setName("a "))).contains("a space at an end");
        assertThat(warnings(READ.toBuilder().setPrincipal("Group:app")))
                .contains("matches no client");
        assertThat(warnings(READ.toBuilder().setHost("a.example"))).contains("matches no client");
        assertThat(RuleChecks.warnings(READ.toBuilder().setHost("10.0.0.0/8").build())).isEmpty();
    }

    @Test
    void warnsOfANewAdministratorAndListsItAsOne() {
        List<RuleEntry> all = TestRules.parse("app * all");

        assertThat(warnings(all.getFirst().toBuilder()))
                .contains("may now change all users and rules");
        assertThat(RuleLines.show(all))
                .containsExactly(TestRules.line("app logs/cluster:access all"));
    }
}
