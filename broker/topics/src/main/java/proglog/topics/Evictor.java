package proglog.topics;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.background.BackgroundThread;
import proglog.consensus.Consensus;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.partition.Eviction;
import proglog.topics.partition.Sequences;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;

/// Proposes an [Eviction] in the partitions that this node leads, for the principal that holds the
/// most of a partition's or of the node's memory for idempotent producers. Thread-safe.
///
/// Another node may lead all partitions of that principal. So a principal whose new producer has to
/// wait also loses its own idle batches.
final class Evictor {

    private static final Logger logger = LoggerFactory.getLogger(Evictor.class);
    private static final Duration ROUNDS = Duration.ofSeconds(1);
    private static final Duration REST = Duration.ofSeconds(10);

    private final Routes routes;
    private final Supplier<Holdings> ofNode;
    private final long maxBytes;
    private final InstantSource clock;
    private final Set<Target> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Target, Deadline> resting = new HashMap<>(); // by the one round that runs
    private Deadline nextRound = Deadline.after(Duration.ZERO); // guarded by this

    /// The batches that the principal with `key` has in the partition of `leader`.
    private record Target(Replica leader, int key) {

        Holder holder() {
            return new Holder(key, "", PartitionNames.topic(leader.state().getName()));
        }
    }

    Evictor(Routes routes, Supplier<Holdings> ofNode, long maxBytes, InstantSource clock) {
        this.clock = clock;
        this.routes = routes;
        this.ofNode = ofNode;
        this.maxBytes = maxBytes;
    }

    /// Notes that `leader` has turned away a new producer of the principal with `key`.
    void waits(Replica leader, int key) {
        waiting.add(new Target(leader, key));
    }

    /// Begins a round of evictions, unless one runs or has just ended. Does not block.
    synchronized void makeRoom() {
        if (nextRound.hasPassed()) {
            nextRound = Deadline.never();
            BackgroundThread.once("log-eviction", this::round);
        }
    }

    private void round() {
        try {
            resting.values().removeIf(Deadline::hasPassed);
            for (Target target : due()) {
                if (resting.putIfAbsent(target, Deadline.after(REST)) == null) {
                    BackgroundFailures.attempt("log-eviction", () -> evict(target));
                }
            }
        } finally {
            synchronized (this) {
                nextRound = Deadline.after(ROUNDS);
            }
        }
    }

    private Set<Target> due() {
        Set<Target> due = new LinkedHashSet<>(waiting);
        waiting.removeAll(due);
        Map<Target, Long> held = new HashMap<>();
        for (Replica replica : routes.reconciler().replicas()) {
            if (replica.partition().leads()) {
                Holdings here = replica.partition().producerHoldings(clock.millis());
                here.payer(Sequences.MAX_BYTES).ifPresent(key -> due.add(new Target(replica, key)));
                here.byPrincipal()
                        .forEach((key, bytes) -> held.put(new Target(replica, key), bytes));
            }
        }
        held.keySet().removeAll(resting.keySet());
        List<Target> largestFirst =
                held.keySet().stream()
                        .sorted(Comparator.comparingLong(one -> -held.getOrDefault(one, 0L)))
                        .toList();
        due.addAll(
                ofNode.get()
                        .surplus(
                                maxBytes,
                                largestFirst,
                                Target::holder,
                                one -> held.getOrDefault(one, 0L) / Eviction.PARTS));
        return due;
    }

    // After a failure, the next new producer tries again.
    private void evict(Target target) {
        Replica replica = target.leader();
        Consensus<?> raft = replica.log().consensus();
        long term = raft.leadership().term();
        Optional<Eviction> due =
                replica.replicated().eviction(clock.millis(), OptionalInt.of(target.key()));
        if (due.isPresent()) {
            var _ = Deadline.after(REST).await(raft.propose(term, due.get().encode()));
            logger.info(
                    "'{}' lacks room for idempotent producers, and has evicted {} ones of one"
                            + " principal that were idle below offset {}",
                    replica.state().getName(),
                    due.get().takesAll() ? "all" : "the short-lived",
                    due.get().below());
        }
    }
}
