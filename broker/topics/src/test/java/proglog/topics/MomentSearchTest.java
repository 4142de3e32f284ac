package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.topics.MomentSearch.Pin;
import proglog.topics.MomentSearch.Round;

/// The search against a simulated cluster that commits between any two of its steps.
final class MomentSearchTest {

    private static final class Simulated implements MomentSearch.Cluster {

        private final Random random;
        private final Map<Long, Long> indexes = new TreeMap<>();
        private final Set<Map<Long, Long>> moments = new HashSet<>();
        private final List<Set<Long>> heldRounds = new ArrayList<>();
        private List<Long> busy = List.of();
        private Set<Long> leaderless = Set.of();
        private int leaks; // how many more commits get past a hold
        private int failingHolds; // so many holds end before their first round has
        private int failingRounds; // so many rounds of all logs lack the last one
        private int holds;
        private int rounds;
        private boolean isHeld;

        Simulated(long seed, int logs) {
            random = new Random(seed);
            LongStream.range(0, logs).forEach(log -> indexes.put(log, 1L));
            moments.add(Map.copyOf(indexes));
        }

        private void commit() {
            if (busy.isEmpty() || random.nextInt(3) == 0 || (isHeld && leaks-- <= 0)) {
                return;
            }
            long log = busy.get(random.nextInt(busy.size()));
            indexes.merge(log, 1L, Long::sum);
            if (log == 0 && random.nextBoolean()) { // the catalogue gets a partition
                indexes.put((long) indexes.size(), 1L);
            }
            moments.add(Map.copyOf(indexes));
        }

        @Override
        public Set<Long> logs() {
            return Set.copyOf(indexes.keySet());
        }

        @Override
        public Round pin(Set<Long> logs, Deadline deadline) {
            rounds++;
            if (isHeld) {
                heldRounds.add(Set.copyOf(logs));
            }
            Round round = new Round(new HashMap<>(), new HashMap<>());
            List<Long> order = new ArrayList<>(logs.stream().sorted().toList());
            Collections.shuffle(order, random);
            for (long log : order) {
                commit();
                if (leaderless.contains(log) || (isHeld && log != 0 && holds <= failingHolds)) {
                    round.failures().put(log, "no replica is up");
                } else {
                    round.pins().put(log, new Pin("a", 0, indexes.getOrDefault(log, 0L)));
                }
            }
            if (logs.size() == indexes.size() && failingRounds-- > 0) {
                round.pins().remove(order.getLast());
                round.failures().put(order.getLast(), "it has no leader yet");
            }
            return round;
        }

        @Override
        public void hold(Duration time) {
            isHeld = time.isPositive();
            holds += isHeld ? 1 : 0;
        }

        @Override
        public String describe(long log) {
            return "partition " + log;
        }

        Map<Long, Long> search() {
            Map<Long, Long> found = new HashMap<>();
            new MomentSearch(this, Duration.ZERO, () -> {})
                    .find()
                    .forEach((log, pin) -> found.put(log, pin.index()));
            return found;
        }
    }

    @Test
    void theResultIsAStateThatTheClusterWasInEvenIfCommitsGetPastTheHold() {
        for (int seed = 0; seed < 500; seed++) {
            Simulated cluster = new Simulated(seed, 5);
            cluster.busy = List.of(0L, 1L, 2L, 3L);
            cluster.leaks = seed % 7;

            Map<Long, Long> found = cluster.search();

            assertThat(cluster.moments).as("seed %s", seed).contains(found);
            assertThat(cluster.isHeld).isFalse();
        }
    }

    @Test
    void aHoldThatEndsTooSoonIsRepeated() {
        for (int seed = 0; seed < 20; seed++) {
            Simulated cluster = new Simulated(seed, 2);
            cluster.busy = List.of(1L);
            cluster.failingHolds = 2;

            Map<Long, Long> found = cluster.search();

            assertThat(cluster.moments).as("seed %s", seed).contains(found);
        }
    }

    @Test
    void roundsThatHoldNoClientMayFailOften() {
        Simulated cluster = new Simulated(1, 5);
        cluster.failingRounds = 20;

        assertThat(new MomentSearch(cluster, Duration.ofHours(1), () -> {}).find()).hasSize(5);
    }

    @Test
    void showsProgressOnlyWhileFewerLogsLackAPin() {
        Simulated cluster = new Simulated(1, 5);
        cluster.leaderless = Set.of(3L);
        List<Integer> rounds = new ArrayList<>();
        var search = new MomentSearch(cluster, Duration.ZERO, () -> rounds.add(cluster.rounds));

        assertThatThrownBy(search::find).isInstanceOf(LogUnavailableException.class);

        assertThat(cluster.rounds).isGreaterThan(1);
        assertThat(rounds).containsExactly(0, 1);
    }

    @Test
    void neitherAnIdleClusterNorASingleLogIsHeld() {
        Simulated idle = new Simulated(1, 5);
        Simulated single = new Simulated(1, 1);

        assertThat(idle.search()).hasSize(5);
        assertThat(single.search()).hasSize(1);
        assertThat(idle.holds + single.holds).isZero();
    }

    @Test
    void theHoldHasOneRoundOfAllLogs() {
        Simulated cluster = new Simulated(1, 100);
        cluster.busy = List.of(1L, 2L);

        var _ = cluster.search();

        assertThat(cluster.heldRounds).filteredOn(logs -> logs.size() > 2).hasSize(1);
    }

    @Test
    void aPartitionWithoutALeaderFailsTheSearchAndHoldsNoClient() {
        Simulated cluster = new Simulated(1, 5);
        cluster.busy = List.of(1L);
        cluster.leaderless = Set.of(3L);

        assertThatThrownBy(cluster::search)
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("partition 3 has no snapshot: no replica is up");
        assertThat(cluster.holds).isZero();
    }
}
