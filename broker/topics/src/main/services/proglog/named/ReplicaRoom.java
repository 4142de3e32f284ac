package proglog.named;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundThread;
import proglog.Deadline;
import proglog.consensus.Consensus;
import proglog.consensus.Share;
import proglog.grpc.Failures;
import proglog.named.v1.LogState;

/// Shares among the topics the memory in which this node's replicas remember idempotent producers,
/// and the memory for transactions. Only a topic that exceeds its [Share] is rejected. Thread-safe.
///
/// Before producers have to wait, their partition proposes an [Eviction]. Aborted records cannot be
/// evicted, because they would then count as committed.
public final class ReplicaRoom {

    /// A node's memory for idempotent producers, and again for transactions.
    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private static final Logger logger = LoggerFactory.getLogger(ReplicaRoom.class);
    private static final Share FULL = new Share(6);
    private static final Share CROWDED = new Share(5);
    private static final long CROWDED_PARTITION_BYTES =
            Sequences.MAX_BATCHES / 8 * 7 * Sequences.BYTES_OF_A_BATCH;
    private static final long LEAST_BYTES = 32 << 10; // an eighth of the heap for one replica
    private static final Duration COUNTS = Duration.ofSeconds(1);
    private static final Duration EVICTIONS = Duration.ofSeconds(10);

    private final Routes routes;
    private final long maxBytes;
    private final Supplier<Usage> producers;
    private final Supplier<Usage> transactions;
    private final Map<Replica, Deadline> evicted = new WeakHashMap<>(); // guarded by this

    private record Usage(Map<String, Long> byTopic, long all) {}

    ReplicaRoom(Routes routes, long maxBytes) {
        this.routes = routes;
        this.maxBytes = maxBytes;
        this.producers = usage(ReplicaRoom::producerBytes);
        this.transactions = usage(ReplicaRoom::transactionBytes);
    }

    private static long producerBytes(Partition partition) {
        return partition.producerBytes(System.currentTimeMillis());
    }

    private static long transactionBytes(Partition partition) {
        return partition.transactions().bytes(System.currentTimeMillis());
    }

    private Supplier<Usage> usage(ToLongFunction<Partition> bytes) {
        return Suppliers.memoizeWithExpiration(
                () -> {
                    Map<String, Long> byTopic = new HashMap<>();
                    for (Replica replica : routes.reconciler().replicas()) {
                        long own = bytes.applyAsLong(replica.partition());
                        byTopic.merge(topic(replica.state()), own, Long::sum);
                    }
                    return new Usage(byTopic, byTopic.values().stream().reduce(0L, Long::sum));
                },
                COUNTS);
    }

    private static String topic(LogState partition) {
        return PartitionNames.topic(partition.getName());
    }

    private boolean exceeds(LogState partition, Usage usage, Share share) {
        long own = usage.byTopic().getOrDefault(topic(partition), 0L);
        return own > share.of(maxBytes, usage.all() - own);
    }

    /// The fraction that each topic uses of its share for idempotent producers.
    Map<String, Double> producerShares() {
        return shares(producers.get());
    }

    /// The same for transactions.
    Map<String, Double> transactionShares() {
        return shares(transactions.get());
    }

    private Map<String, Double> shares(Usage usage) {
        return Maps.transformValues(usage.byTopic(), own -> FULL.usage(own, maxBytes, usage.all()));
    }

    /// Why the leader `led` of `partition` takes no transactional batch; empty if it has room.
    public Optional<String> obstacleToTransactions(LogState partition, Partition led) {
        if (transactionBytes(led) <= LEAST_BYTES || !exceeds(partition, transactions.get(), FULL)) {
            return Optional.empty();
        }
        return Optional.of(
                ("the topic '%s' has used up its share of the memory for aborted records and"
                                + " transactions: trim or compact it, give it a retention, or raise"
                                + " -Xmx")
                        .formatted(topic(partition)));
    }

    /// Why `producer` must wait; empty if that leader has room or knows it. Does not block.
    public Optional<String> obstacleToProducer(LogState partition, Partition led, long producer) {
        long bytes = producerBytes(led);
        if (bytes <= LEAST_BYTES
                || (bytes < CROWDED_PARTITION_BYTES
                        && !exceeds(partition, producers.get(), CROWDED))) {
            return Optional.empty();
        }
        Optional<Replica> target =
                routes.leading(partition)
                        .filter(replica -> !replica.replicated().sequences().knows(producer));
        target.ifPresent(this::makeRoom);
        return target.filter(_ -> exceeds(partition, producers.get(), FULL))
                .map(_ ->
                        ("the topic '%s' has used up its share of the memory for idempotent"
                             + " producers, and a new one waits until others have been idle for 10"
                             + " min: reuse producers, set enable.idempotence=false in short-lived"
                             + " ones, or raise -Xmx")
                                .formatted(topic(partition)));
    }

    private synchronized void makeRoom(Replica replica) {
        Deadline last = evicted.get(replica);
        if ((last == null || last.hasPassed())
                && routes.node().registry().mayUse(ClusterFormat.EVICTIONS)) {
            evicted.put(replica, Deadline.after(EVICTIONS));
            BackgroundThread.once("log-eviction", () -> evict(replica));
        }
    }

    private void evict(Replica replica) {
        Deadline deadline = Deadline.after(EVICTIONS);
        String name = replica.state().getName();
        try {
            Consensus<?> raft = replica.log().consensus();
            long term = raft.leadership().term();
            Optional<Eviction> due = replica.replicated().eviction(System.currentTimeMillis());
            if (due.isPresent()) {
                routes.node().registry().use(ClusterFormat.EVICTIONS, "evictions", deadline);
                var _ = deadline.await(raft.propose(term, due.get().encode()));
                logger.info(
                        "'{}' lacks room for idempotent producers, and has evicted {} ones that"
                                + " were idle below offset {}",
                        name,
                        due.get().takesAll() ? "all" : "the short-lived",
                        due.get().below());
            }
        } catch (StatusRuntimeException failure) { // the next new producer tries again
            throw Failures.of(failure);
        }
    }
}
