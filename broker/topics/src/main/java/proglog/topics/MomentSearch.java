package proglog.topics;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// Finds snapshots of all logs that belong to one moment. Not thread-safe.
///
/// A *round* confirms the commit index of each log with a majority, and *pins* a snapshot of one
/// replica at that index or a later one. If a round of all logs finds every earlier snapshot still
/// current, then each log was at its snapshot when that round began: not before it, because the
/// snapshot is older, and not beyond it, because the confirmation is younger.
///
/// ```text
///              rounds 1, 2     hold    round 3   round 4   round 5     release
///   idle log   pin 7, same      │                          same           │
///   busy log   pin 40, pin 52   │      pin 55    same      same           │
///                               └──── proposals wait ─────▲───────────────┘
///                                                    the moment
/// ```
///
/// A busy cluster always has a proposal in flight, so the nodes hold back their proposals for the
/// last rounds. The result does not depend on that: a node that misses the hold, or a new leader,
/// only costs a further round. The design needs nothing of transactions, groups or trims, since a
/// restore is then like a power cut of all nodes at that moment.
final class MomentSearch {

    /// How long the search goes on without progress.
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration SHORTEST_HOLD = Duration.ofSeconds(1);
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(8); // calls fail after 10 s
    private static final int ROUNDS_OF_A_HOLD = 3;
    private static final int ATTEMPTS = 6;

    private final Cluster cluster;
    private final Duration patience;
    private final Runnable onProgress;
    private final Map<Long, Pin> pins = new HashMap<>();
    private Set<Long> changed = Set.of(); // by the last round, with those that have failed
    private Map<Long, String> failures = Map.of(); // of the last round

    /// The snapshot of a log at the Raft index `index`, which `node` keeps.
    record Pin(String node, int generation, long index) {}

    /// Each log of a round has a pin, or else a reason.
    record Round(Map<Long, Pin> pins, Map<Long, String> failures) {}

    /// The nodes of a cluster.
    interface Cluster {

        /// The ids of the default log and of the partitions, by a catalogue that is no older than
        /// the last pin of the default log.
        Set<Long> logs();

        /// Runs a round of `logs`.
        Round pin(Set<Long> logs, Deadline deadline);

        /// Asks the nodes to hold back proposals for `time` from now on. Zero ends a hold.
        void hold(Duration time);

        /// The log as a message calls it.
        String describe(long log);
    }

    /// @param onProgress runs whenever fewer logs lack a pin than before, and never during a hold
    MomentSearch(Cluster cluster, Duration patience, Runnable onProgress) {
        this.onProgress = onProgress;
        this.cluster = cluster;
        this.patience = patience;
    }

    /// The pin of each log. Fails with [LogUnavailableException] if there is no such moment.
    Map<Long, Pin> find() {
        pinAll();
        if (pins.size() == 1) { // one log is one moment
            return Map.copyOf(pins);
        }
        Duration hold = Duration.ZERO;
        Deadline excused = Deadline.after(patience); // rounds fail while topics come and go
        for (int attempts = 0; attempts < ATTEMPTS; ) {
            long began = System.nanoTime();
            if (isStill(Deadline.after(ROUND))) {
                return Map.copyOf(pins);
            } else if (!failures.isEmpty()) {
                pinAll();
                attempts += excused.hasPassed() ? 1 : 0;
                continue;
            }
            attempts++;
            hold = nextHold(hold, Duration.ofNanos(System.nanoTime() - began));
            if (settles(hold)) {
                return Map.copyOf(pins);
            }
        }
        throw failures.isEmpty()
                ? new LogUnavailableException(
                        "the logs kept changing while the nodes held back appends: check that all"
                                + " nodes reach each other and are not overloaded, and try again")
                : failure();
    }

    private static Duration nextHold(Duration last, Duration round) {
        return Duration.ofNanos(
                Math.clamp(
                        Math.max(2 * last.toNanos(), ROUNDS_OF_A_HOLD * round.toNanos()),
                        SHORTEST_HOLD.toNanos(),
                        LONGEST_HOLD.toNanos()));
    }

    // No client waits meanwhile, so this is where the search waits for elections.
    private void pinAll() {
        Deadline deadline = Deadline.after(patience);
        int fewest = Integer.MAX_VALUE;
        int fewestEver = Integer.MAX_VALUE; // new topics do not raise it, so progress is finite
        while (true) {
            Set<Long> missing = new HashSet<>(currentLogs());
            missing.removeIf(log -> pins.containsKey(log) && !failures.containsKey(log));
            if (missing.size() < fewestEver) {
                fewestEver = missing.size();
                onProgress.run();
            }
            if (missing.isEmpty()) {
                return;
            } else if (failures.isEmpty() || missing.size() < fewest) {
                fewest = missing.size();
                deadline = Deadline.after(patience);
            } else if (!deadline.pause(PAUSE)) {
                throw failure();
            }
            round(missing, Deadline.after(ROUND));
        }
    }

    private Set<Long> currentLogs() {
        Set<Long> logs = cluster.logs();
        pins.keySet().retainAll(logs);
        return logs;
    }

    // The busy logs come to rest in small rounds, so that one round of all logs is enough.
    private boolean settles(Duration hold) {
        Deadline deadline = Deadline.after(hold);
        cluster.hold(hold);
        try {
            do {
                if (!changed.isEmpty()) {
                    round(changed, deadline);
                } else if (isStill(deadline)) {
                    return true;
                }
            } while (failures.isEmpty() && !deadline.hasPassed());
            return false;
        } finally {
            cluster.hold(Duration.ZERO);
        }
    }

    // The catalogue is in the default log. If that is unchanged, so is the list of logs.
    private boolean isStill(Deadline deadline) {
        round(currentLogs(), deadline);
        return changed.isEmpty();
    }

    private void round(Set<Long> logs, Deadline deadline) {
        Round round = cluster.pin(logs, deadline);
        failures = round.failures();
        changed = new HashSet<>(failures.keySet());
        round.pins()
                .forEach((log, pin) -> {
                    if (!pin.equals(pins.put(log, pin))) {
                        changed.add(log);
                    }
                });
    }

    private LogUnavailableException failure() {
        Map.Entry<Long, String> first = failures.entrySet().iterator().next();
        return new LogUnavailableException(
                "%s has no snapshot%s: %s"
                        .formatted(
                                cluster.describe(first.getKey()),
                                failures.size() == 1
                                        ? ""
                                        : ", like %s more".formatted(failures.size() - 1),
                                first.getValue()));
    }
}
