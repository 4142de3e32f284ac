package proglog.topics;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.partition.BatchTable;
import proglog.topics.partition.Partition;
import proglog.topics.partition.Sequences;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;

/// Shares the memory in which this node's replicas remember idempotent producers, and the memory
/// for transactions. Thread-safe.
///
/// A remembered batch counts for the principal that has sent it, with its topic as the family.
/// Before producers have to wait, the [Evictor] makes room.
///
/// Aborted records cannot be evicted, because they would then count as committed. Their ranges
/// merge those of all producers, so their topic takes the place of a principal.
public final class ReplicaRoom {

    /// A node's memory for idempotent producers, and again for transactions.
    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private static final long LEAST_BYTES = 32 << 10; // an eighth of the heap for one replica
    private static final Duration COUNTS = Duration.ofSeconds(1);

    private final Routes routes;
    private final long maxBytes;
    private final Supplier<Holdings> producers;
    private final Supplier<Holdings> transactions;
    private final Evictor evictor;

    ReplicaRoom(Routes routes, long maxBytes) {
        this(routes, maxBytes, routes.node().clock()::reached);
    }

    private ReplicaRoom(Routes routes, long maxBytes, InstantSource clock) {
        this.routes = routes;
        this.maxBytes = maxBytes;
        this.producers = Suppliers.memoizeWithExpiration(this::countProducers, COUNTS);
        this.transactions = Suppliers.memoizeWithExpiration(this::countTransactions, COUNTS);
        this.evictor = new Evictor(routes, producers, maxBytes, clock);
    }

    /// A room to which `clock` says how long a producer has been idle.
    ReplicaRoom evictingBy(InstantSource clock) {
        return new ReplicaRoom(routes, maxBytes, clock);
    }

    private Holdings countProducers() {
        Holdings all = new Holdings();
        for (Replica replica : routes.reconciler().replicas()) {
            String topic = topic(replica.state());
            batches(replica.partition())
                    .byPrincipal()
                    .forEach((key, bytes) -> all.add(new Holder(key, "", topic), bytes));
        }
        return all;
    }

    private Holdings countTransactions() {
        Holdings all = new Holdings();
        for (Replica replica : routes.reconciler().replicas()) {
            all.add(asHolder(topic(replica.state())), transactionBytes(replica.partition()));
        }
        return all;
    }

    private Holdings batches(Partition partition) {
        return partition.producerHoldings(routes.node().clock().reached().toEpochMilli());
    }

    private long transactionBytes(Partition partition) {
        return partition.transactions().bytes(routes.node().clock().reached().toEpochMilli());
    }

    private static String topic(PartitionEntry partition) {
        return PartitionNames.topic(partition.getName());
    }

    private static Holder asHolder(String topic) {
        return new Holder(Holder.key(topic), "", topic);
    }

    /// The used fraction of the fullest share for idempotent producers, by the topic that fills it.
    Map<String, Double> producerShares() {
        return byLargestTopic(producers.get(), one -> batches(one).total());
    }

    /// The same for transactions.
    Map<String, Double> transactionShares() {
        return byLargestTopic(transactions.get(), this::transactionBytes);
    }

    private Map<String, Double> byLargestTopic(Holdings holdings, ToLongFunction<Partition> bytes) {
        Map<String, Long> byTopic = new HashMap<>();
        for (Replica replica : routes.reconciler().replicas()) {
            byTopic.merge(
                    topic(replica.state()), bytes.applyAsLong(replica.partition()), Long::sum);
        }
        return byTopic.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(largest -> Map.of(largest.getKey(), holdings.usage(maxBytes)))
                .orElse(Map.of());
    }

    /// Why the leader `led` of `partition` takes no transactional batch; empty if it has room.
    public Optional<String> obstacleToTransactions(PartitionEntry partition, Partition led) {
        if (transactionBytes(led) <= LEAST_BYTES) {
            return Optional.empty();
        }
        return transactions
                .get()
                .obstacle(maxBytes, asHolder(topic(partition)), 0, Claim.NEW)
                .map(_ ->
                        ("the topic '%s' has used up its share of the memory for aborted records"
                             + " and transactions: trim or compact it, give it a retention, or"
                             + " raise -Xmx")
                                .formatted(topic(partition)));
    }

    /// Why `producer` must wait; empty if that leader has room or knows it. Does not block.
    public Optional<String> obstacleToProducer(
            PartitionEntry partition, Partition led, long producer, String principal) {
        int key = BatchTable.key(Holder.key(principal));
        Holdings here = batches(led);
        if (here.of(key) <= LEAST_BYTES
                || (here.payer(Sequences.MAX_BYTES).isEmpty()
                        && producers.get().payer(maxBytes).isEmpty())) {
            return Optional.empty();
        }
        Optional<Replica> leader =
                routes.leading(partition)
                        .filter(replica -> !replica.replicated().sequences().knows(producer));
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        Holder onNode = new Holder(key, principal, topic(partition));
        Optional<String> obstacle =
                here.obstacle(Sequences.MAX_BYTES, new Holder(key, principal, ""), 0, Claim.NEW)
                        .or(() -> producers.get().obstacle(maxBytes, onNode, 0, Claim.NEW));
        obstacle.ifPresent(_ -> evictor.waits(leader.get(), key));
        evictor.makeRoom();
        return obstacle.map(_ ->
                ("%s has used up its share of the memory for idempotent producers in '%s', and a"
                     + " new one waits until others have been idle for 10 min: reuse producers, set"
                     + " enable.idempotence=false in short-lived ones, or raise -Xmx")
                        .formatted(onNode.describe(), partition.getName()));
    }
}
