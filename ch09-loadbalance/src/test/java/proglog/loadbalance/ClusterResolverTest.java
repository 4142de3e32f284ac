package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.LoggedLines;

/// [ClusterResolver#lost], the result while servers come and go.
final class ClusterResolverTest {

    @Test
    void findsTheServersAndTheLeader() {
        try (ScriptedServer a = ScriptedServer.start();
                ScriptedServer b = ScriptedServer.start();
                Resolving resolving = Resolving.start(a.address())) {
            a.say(1, a.follows(), b.leads());

            awaitLast(resolving, "%s %s*".formatted(a.address(), b.address()));
        }
    }

    @Test
    void learnsOfANewLeaderWithoutPolling() {
        try (ScriptedServer a = ScriptedServer.start();
                ScriptedServer b = ScriptedServer.start();
                Resolving resolving = Resolving.start(a.address())) {
            a.say(1, a.leads(), b.follows());
            awaitLast(resolving, "%s* %s".formatted(a.address(), b.address()));

            b.say(2, a.follows(), b.leads()); // which only the other one knew

            awaitLast(resolving, "%s %s*".formatted(a.address(), b.address()));
            assertThat(resolving.told()).hasSize(2);
        }
    }

    @Test
    void tellsNothingTwice() {
        try (ScriptedServer a = ScriptedServer.start();
                Resolving resolving = Resolving.start(a.address())) {
            a.say(1, a.leads());
            awaitLast(resolving, a.address() + "*");
            a.say(2, a.leads());
            a.say(3, a.follows());
            awaitLast(resolving, a.address());

            assertThat(resolving.told()).containsExactly(a.address() + "*", a.address());
        }
    }

    @Test
    void goesOnWithTheOthersWhenAServerIsGone() {
        try (LoggedLines logged = LoggedLines.of(ServerWatch.class.getName());
                ScriptedServer a = ScriptedServer.start();
                ScriptedServer b = ScriptedServer.start();
                Resolving resolving = Resolving.start(a.address())) {
            a.say(1, a.leads(), b.follows());
            b.say(1, a.leads(), b.follows());
            Background.until(() -> b.listeners() == 1);

            a.close();
            b.say(2, a.follows(), b.leads());

            awaitLast(resolving, "%s %s*".formatted(a.address(), b.address()));
            Background.until(() -> !logged.lines().isEmpty());
            assertThat(logged.lines())
                    .singleElement()
                    .asString()
                    .startsWith(
                            "WARN cannot get the cluster's members from %s: "
                                    .formatted(a.address()));
        }
    }

    @Test
    void keepsTheLastResultWhenNoServerAnswers() {
        try (LoggedLines logged = LoggedLines.of(ServerWatch.class.getName());
                ScriptedServer a = ScriptedServer.start();
                Resolving resolving = Resolving.start(a.address())) {
            a.say(1, a.leads());
            awaitLast(resolving, a.address() + "*");

            a.close();
            Background.until(() -> !logged.lines().isEmpty());
            resolving.refresh();

            try (ScriptedServer again = ScriptedServer.start(a.port())) {
                Background.until(() -> again.listeners() == 1);
                assertThat(resolving.told()).containsExactly(a.address() + "*");
                assertThat(logged.lines()).as("each is said once").hasSize(1);
                again.say(2, again.follows());
                awaitLast(resolving, a.address());
                assertThat(logged.lines().getLast())
                        .isEqualTo("INFO %s is reachable again", a.address());
            }
        }
    }

    @Test
    void failsWithAReasonWhenNoServerEverAnswered() {
        ScriptedServer a = ScriptedServer.start();
        ScriptedServer b = ScriptedServer.start();
        a.close();
        b.close();

        try (Resolving resolving = Resolving.start(a.address(), b.address())) {
            Background.until(() -> !resolving.told().isEmpty());
            assertThat(resolving.told().getFirst())
                    .startsWith(
                            "UNAVAILABLE: cannot get the cluster's members from %s, %s: "
                                    .formatted(a.address(), b.address()));

            try (ScriptedServer again = ScriptedServer.start(b.port())) {
                again.say(1, again.leads());
                awaitLast(resolving, b.address() + "*");
                assertThat(resolving.told()).as("it is said once").hasSize(2);
            }
        }
    }

    @Test
    void oneOfTheServersIsEnough() {
        ScriptedServer gone = ScriptedServer.start();
        gone.close();
        try (ScriptedServer a = ScriptedServer.start();
                Resolving resolving = Resolving.start(gone.address(), a.address())) {
            a.say(1, a.leads());

            awaitLast(resolving, a.address() + "*");
            assertThat(resolving.told()).hasSize(1);
        }
    }

    @Test
    void tellsThatItIsNotPermitted() {
        try (ScriptedServer a = ScriptedServer.start()) {
            a.refuse(Status.PERMISSION_DENIED.withDescription("nobody is not permitted"));
            try (Resolving resolving = Resolving.start(a.address())) {
                Background.until(() -> !resolving.told().isEmpty());

                assertThat(resolving.last())
                        .startsWith("PERMISSION_DENIED: ")
                        .endsWith(": nobody is not permitted");
            }
        }
    }

    @Test
    void pollsAServerWithoutTheStream() {
        try (ScriptedServer a = ScriptedServer.startOld();
                ScriptedServer b = ScriptedServer.startOld();
                Resolving resolving = Resolving.start(a.address())) {
            a.say(0, a.leads(), b.follows());
            b.say(0, a.leads(), b.follows());
            Background.until(() -> resolving.last().startsWith(a.address() + "*"));

            a.say(0, a.follows(), b.leads());
            b.say(0, a.follows(), b.leads());

            Background.until(() -> resolving.last().endsWith(b.address() + "*"));
        }
    }

    @Test
    void watchesMembersOnly() {
        try (ScriptedServer a = ScriptedServer.start();
                ScriptedServer b = ScriptedServer.start();
                ScriptedServer c = ScriptedServer.start();
                Resolving resolving = Resolving.start(c.address())) {
            c.say(1, a.follows(), b.follows(), c.leads());
            Background.until(() -> a.listeners() == 1);

            a.say(2, a.leads(), b.follows());

            Background.until(() -> c.listeners() == 0);
            awaitLast(resolving, "%s* %s".formatted(a.address(), b.address()));
        }
    }

    @Test
    @Tag("seconds")
    void endsItsCallsWhenItIsClosed() {
        try (ScriptedServer a = ScriptedServer.start()) {
            a.say(1, a.leads());
            try (Resolving resolving = Resolving.start(a.address())) {
                awaitLast(resolving, a.address() + "*");
            }

            Background.until(() -> a.listeners() == 0);
        }
    }

    private static void awaitLast(Resolving resolving, String expected) {
        try {
            Background.until(() -> resolving.last().equals(expected));
        } catch (AssertionError _) {
            assertThat(resolving.last()).isEqualTo(expected);
        }
    }
}
