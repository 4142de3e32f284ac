package proglog.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.consensus.ConsensusStats;
import proglog.consensus.ConsensusStats.Role;

/// The test does the work of the watchdog's threads: two looks are a second.
final class WatchdogTest {

    private final Node node = new Node();
    private final Watchdog watchdog = new Watchdog(Duration.ofSeconds(1), node);

    private static final class Node implements Watchdog.Guarded {

        private final List<String> asked = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private Role role = Role.LEADER;
        private long applied = 10;
        private long last = 10;
        private long held = 10; // by each follower
        private boolean hangs;
        private Duration patience = Duration.ZERO;

        @Override
        public ConsensusStats stats() {
            Map<String, Long> lag = Map.of("b", last - held, "c", last - held);
            return new ConsensusStats(role, 1, applied, applied, 1, last, 0, lag);
        }

        @Override
        public Duration patience() {
            return patience;
        }

        @Override
        public boolean diskStandsStill() {
            return hangs;
        }

        @Override
        public boolean leads() {
            return role == Role.LEADER;
        }

        @Override
        public void handOver(String name) {
            asked.add(name);
        }

        @Override
        public void fail(String reason) {
            failures.add(reason);
        }
    }

    private void pass(int seconds, Runnable meanwhile) {
        for (int look = 0; look < 2 * seconds && node.failures.isEmpty(); look++) {
            meanwhile.run();
            watchdog.ask();
            watchdog.judge();
        }
    }

    private void pass(int seconds) {
        pass(seconds, () -> {});
    }

    private void passWithoutAnswers(int seconds) {
        for (int look = 0; look < 2 * seconds; look++) {
            watchdog.judge();
        }
    }

    @Test
    void manyLeadersThatStallTogetherKeepTheirLeadershipLongerButNotForEver() {
        Set<Watchdog> stalled = new HashSet<>();
        List<Watchdog> all =
                Stream.generate(() -> new Watchdog(Duration.ofSeconds(1), node, stalled))
                        .limit(20)
                        .toList();
        IntConsumer pass =
                seconds -> {
                    for (int look = 0; look < 2 * seconds; look++) {
                        all.forEach(Watchdog::ask);
                        all.forEach(Watchdog::judge);
                    }
                };
        pass.accept(1);
        node.last++;

        pass.accept(20);
        assertThat(node.asked).isEmpty();
        pass.accept(10);
        assertThat(all).allMatch(one -> one.obstacle().isPresent());
        node.applied++;
        pass.accept(1);
        assertThat(stalled).isEmpty();
    }

    @Test
    void aLeaderThatCommitsNothingIsNotReadyThenIsolatedThenFails() {
        pass(1);
        node.last++;

        pass(2);
        assertThat(watchdog.obstacle()).isEmpty();
        pass(2);
        assertThat(watchdog.obstacle()).contains("this node is the leader but commits nothing");
        assertThat(node.asked).containsExactly("b", "c");
        assertThat(watchdog.isIsolated()).isFalse();
        pass(1);
        assertThat(watchdog.isIsolated()).isTrue();
        pass(24);
        assertThat(node.failures).isEmpty();
        pass(1);
        assertThat(node.failures)
                .containsExactly("this node is the leader but commits nothing, for 30 s");
    }

    @Test
    void aLeaderRecoversWhenItHasSteppedDown() {
        node.last++;
        pass(10);

        node.role = Role.FOLLOWER;
        pass(60);

        assertThat(watchdog.obstacle()).isEmpty();
        assertThat(watchdog.isIsolated()).isFalse();
        assertThat(node.failures).isEmpty();
    }

    @Test
    void anIdleLeaderAndABusyOneAreWell() {
        pass(60);
        pass(60, () -> node.last = ++node.applied + 5);

        assertThat(node.asked).isEmpty();
        assertThat(node.failures).isEmpty();
    }

    @Test
    void aLeaderWaitsForTheFollowersThatCatchUp() {
        node.applied = 1_000;
        node.last = 1_001;

        pass(60, () -> node.held++);

        assertThat(node.asked).isEmpty();
    }

    @Test
    void followersThatStoreNewEntriesHideNoStuckLeader() {
        pass(1);

        pass(4, () -> node.held = ++node.last);

        assertThat(watchdog.obstacle()).isPresent();
    }

    @Test
    void aLeaderHasTheTimeThatASlowTransferTakes() {
        node.last++;
        node.patience = Duration.ofSeconds(16);

        pass(18);
        assertThat(watchdog.obstacle()).isEmpty();
        pass(2);
        assertThat(watchdog.obstacle()).isPresent();
    }

    @Test
    void aFollowerWhoseLocksAreLostFails() {
        node.role = Role.FOLLOWER;

        passWithoutAnswers(30);

        assertThat(node.failures).containsExactly("Raft does not respond, for 30 s");
    }

    @Test
    void aFollowerOutlastsADiskThatHangs() {
        node.role = Role.FOLLOWER;
        node.hangs = true;
        passWithoutAnswers(600);
        assertThat(watchdog.obstacle()).contains("the disk does not respond");
        assertThat(watchdog.isIsolated()).isTrue();

        node.hangs = false;
        passWithoutAnswers(1);
        pass(1);

        assertThat(watchdog.obstacle()).isEmpty();
        assertThat(node.failures).isEmpty();
    }
}
