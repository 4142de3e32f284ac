package proglog.consensus.rejoin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.ScriptedMembership.member;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Background;
import proglog.LoggedLines;
import proglog.consensus.rejoin.RejoinCall.RejoinStatus;
import proglog.discovery.Member;

/// A node that may bootstrap a cluster does not if there is one.
final class BootstrapCheckTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(50);

    private final Map<String, RejoinStatus> answers = new ConcurrentHashMap<>(); // by address
    private volatile List<Member> there = List.of(member("a")); // by the test
    private volatile List<String> silentSeeds = List.of(); // by the test

    private boolean mayBootstrap(Duration patience) throws Exception {
        return mayBootstrap(1, patience);
    }

    private boolean mayBootstrap(int expected, Duration patience) throws Exception {
        return new BootstrapCheck(
                        "a",
                        () -> there,
                        () -> silentSeeds,
                        address -> Optional.ofNullable(answers.get(address)),
                        expected,
                        patience)
                .mayBootstrap();
    }

    @Test
    void bootstrapsAtOnceIfAllMembersAreFoundAndNoneIsInACluster() throws Exception {
        there = List.of(member("a"), member("b"), member("c"));
        answers.put("b:1", RejoinStatus.NO_CLUSTER);
        answers.put("c:1", RejoinStatus.NO_CLUSTER);

        assertThat(mayBootstrap(LONG)).isTrue();
    }

    @Test
    void bootstrapsAfterAWhileIfItIsItsOwnOnlySeed() throws Exception {
        assertThat(mayBootstrap(SHORT)).isTrue();
    }

    @Test
    void waitsForOthersWhileItHasFoundOnlyItself() throws Exception {
        answers.put("b:1", RejoinStatus.ADMITTED);
        try (Background<Boolean> result = Background.start(() -> mayBootstrap(LONG))) {
            there = List.of(member("a"), member("b"));

            assertThat(result.result()).isFalse();
        }
    }

    @Test
    void joinsTheClusterOfAnyMember() throws Exception {
        there = List.of(member("a"), member("b"), member("c"));
        answers.put("b:1", RejoinStatus.NO_CLUSTER);
        answers.put("c:1", RejoinStatus.NOT_NOW);

        assertThat(mayBootstrap(LONG)).isFalse();
    }

    @Test
    void waitsForTheAnswerOfASilentMember() throws Exception {
        there = List.of(member("a"), member("b"));
        try (Background<Boolean> result = Background.start(() -> mayBootstrap(LONG))) {
            answers.put("b:1", RejoinStatus.NOT_NOW);

            assertThat(result.result()).isFalse();
        }
    }

    @Test
    void waitsUntilTheExpectedNumberOfNodesIsThere() throws Exception {
        there = List.of(member("a"), member("b"));
        answers.put("b:1", RejoinStatus.NO_CLUSTER);
        answers.put("c:1", RejoinStatus.NOT_NOW);
        try (Background<Boolean> result = Background.start(() -> mayBootstrap(3, SHORT))) {
            result.awaitBlocked();
            there = List.of(member("a"), member("b"), member("c"));

            assertThat(result.result()).isFalse();
        }
    }

    @Test
    void bootstrapsAsSoonAsTheExpectedNumberIsThere() throws Exception {
        there = List.of(member("a"), member("b"), member("c"));
        answers.put("b:1", RejoinStatus.NO_CLUSTER);
        answers.put("c:1", RejoinStatus.NO_CLUSTER);

        assertThat(mayBootstrap(3, LONG)).isTrue();
    }

    @Test
    void leavesItToAnEarlierNameThatMayBootstrapToo() throws Exception {
        Map<String, String> tags = Map.of(Member.RAFT, "other:1", Rejoin.BOOTSTRAP_TAG, "true");
        there = List.of(new Member("0", "0:2", tags), member("a"));
        assertThat(mayBootstrap(2, LONG)).isFalse();

        there = List.of(member("a"), new Member("b", "b:2", tags));
        answers.put("other:1", RejoinStatus.NO_CLUSTER);
        assertThat(mayBootstrap(2, LONG)).isTrue();
    }

    @Test
    void failsIfAMemberStaysSilent() {
        there = List.of(member("a"), member("b"));

        assertThatThrownBy(() -> mayBootstrap(SHORT))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(
                        "a does not bootstrap a cluster: b does not report whether it belongs to"
                                + " one");
    }

    @Test
    void doesNotBootstrapBeforeItHasLookedForOthers() throws Exception {
        Member b = member("b");
        Iterator<Member> found = List.of(member("a"), member("a"), b).iterator();
        var check =
                new BootstrapCheck(
                        "a",
                        () -> List.of(found.hasNext() ? found.next() : b),
                        List::of,
                        _ -> Optional.of(RejoinStatus.NOT_NOW),
                        1,
                        Duration.ofDays(1));

        assertThat(check.mayBootstrap()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "1, c:2, 'c:2, which may belong to a cluster: start those nodes'",
        "2, c:2, 'c:2, which may belong to a cluster: start those nodes'",
        "3, , '3 nodes, of which it has found 2: start the others'"
    })
    void saysForWhomItWaitsAndJoinsTheirCluster(int expected, @Nullable String seed, String awaited)
            throws Exception {
        there = List.of(member("a"), member("b"));
        answers.put("b:1", RejoinStatus.NO_CLUSTER);
        answers.put("c:1", RejoinStatus.NOT_NOW);
        silentSeeds = Stream.ofNullable(seed).toList();

        try (LoggedLines logged = LoggedLines.of(BootstrapCheck.class.getName());
                Background<Boolean> result =
                        Background.start(() -> mayBootstrap(expected, SHORT))) {
            Background.until(() -> !logged.lines().isEmpty());
            assertThat(logged.lines().getFirst())
                    .startsWith("WARN a has an empty disk, and waits for " + awaited);
            there = List.of(member("a"), member("b"), member("c"));
            silentSeeds = List.of();

            assertThat(result.result()).isFalse();
        }
    }

    @Test
    void asksAMemberThatIsFoundAtTheLastSeedWhileTheOthersAreAsked() throws Exception {
        there = List.of(member("a"), member("b"));
        silentSeeds = List.of("c:2");
        var check =
                new BootstrapCheck(
                        "a",
                        () -> there,
                        () -> silentSeeds,
                        address -> {
                            there = List.of(member("a"), member("b"), member("c"));
                            silentSeeds = List.of();
                            return Optional.of(
                                    address.equals("b:1")
                                            ? RejoinStatus.NO_CLUSTER
                                            : RejoinStatus.NOT_NOW);
                        },
                        1,
                        LONG);

        assertThat(check.mayBootstrap()).isFalse();
    }
}
