package proglog.topics;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.replicas.ProducerIds;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.transactions.Transaction;
import proglog.topics.transactions.Transaction.AddMode;
import proglog.topics.transactions.Transaction.Result;
import proglog.topics.transactions.Transaction.Version;
import proglog.topics.transactions.TransactionCoordinator;
import proglog.topics.v1.Group;
import proglog.topics.v1.JoinRequest;
import proglog.topics.v1.Marker;
import proglog.topics.v1.OpenTransaction;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;

/// Transactions as Kafka's port sees them. Thread-safe.
///
/// [#begin] and [#abort] are for the leader of a partition, and the other calls are for the leader
/// of `kafka:groups`. A call fails with a [proglog.CommitLogException] that the client retries, or
/// with a [RejectionReason].
public final class Transactions {

    /// The greatest [#maxTimeout]. A partition remembers a producer's sequence for a day, which
    /// must outlast its transaction.
    public static final Duration LONGEST_TIMEOUT = Duration.ofHours(12);

    private final Routes routes;
    private final TransactionRoutes calls;
    private final ProducerIds producers = new ProducerIds();
    private volatile Duration maxTimeout = LONGEST_TIMEOUT; // set before Kafka's port opens

    Transactions(Routes routes) {
        this.routes = routes;
        this.calls = new TransactionRoutes(routes, this::newProducerId);
    }

    TransactionRoutes calls() {
        return calls;
    }

    /// An id that no other producer has, with or without transactions. Any node can give one.
    public long newProducerId() {
        ReplicaContext node = routes.node();
        return producers.next(
                node.name(),
                node.registry().known(),
                node.reports().names(),
                System.currentTimeMillis());
    }

    /// The longest timeout that a new producer may ask for: Kafka's `transaction.max.timeout.ms`.
    public Duration maxTimeout() {
        return maxTimeout;
    }

    /// Sets [#maxTimeout], which must be from 1 ms to [#LONGEST_TIMEOUT].
    public void limitTimeout(Duration max) {
        if (max.toMillis() < 1 || max.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new IllegalArgumentException(
                    "the timeout %s is not from 1 ms to %s".formatted(max, LONGEST_TIMEOUT));
        }
        maxTimeout = max;
    }

    /// Gives `id` a producer, after it has aborted the transaction of the one before.
    ///
    /// @param principal in whose share of the memory the id counts from now on
    /// @param present the producer, if it asks for a new epoch
    public ProducerEpoch init(
            String id,
            String principal,
            int timeoutMillis,
            Optional<ProducerEpoch> present,
            Deadline deadline) {
        if (id.isEmpty()) {
            throw new IllegalArgumentException("a transactional id must not be empty");
        }
        if (timeoutMillis <= 0 || timeoutMillis > maxTimeout.toMillis()) {
            throw RejectionReason.INVALID_TRANSACTION_TIMEOUT.exception(
                    "set transaction.timeout.ms to between 1 and %s, which is the nodes' transaction-max-timeout"
                            .formatted(maxTimeout.toMillis()));
        }
        TransactionCoordinator coordinator = calls.coordinator();
        while (true) {
            AgeClock clock = routes.node().catalogue().ageClock();
            Instant reached = routes.node().clock().reached();
            TransactionState state =
                    coordinator.change(
                            id,
                            one ->
                                    coordinator
                                            .evicted()
                                            .init(
                                                    one,
                                                    principal,
                                                    timeoutMillis,
                                                    present,
                                                    clock,
                                                    reached),
                            deadline);
            if (state.getPhase() == TransactionState.Phase.PHASE_EMPTY) {
                return state.getProducer();
            }
        }
    }

    /// Adds `partitions` to the transaction of `producer`.
    public TransactionState add(
            String id,
            ProducerEpoch producer,
            Collection<PartitionEntry> partitions,
            Deadline deadline) {
        return calls.coordinator()
                .change(id, one -> one.join(producer, names(partitions), AddMode.ADD), deadline);
    }

    private static Map<Long, String> names(Collection<PartitionEntry> partitions) {
        return partitions.stream()
                .collect(
                        Collectors.toMap(
                                PartitionEntry::getId, PartitionEntry::getName, (one, _) -> one));
    }

    /// Lets the transaction of `producer` commit the `offsets` of a group, which may be none.
    ///
    /// @param mayAdd whether the producer need not have added the group before
    /// @param guard runs the proposal if the group accepts the offsets now, and does not wait
    public TransactionState commitOffsets(
            String id,
            ProducerEpoch producer,
            Group offsets,
            boolean mayAdd,
            Function<Supplier<CompletableFuture<?>>, CompletableFuture<?>> guard,
            Deadline deadline) {
        AddMode mode = mayAdd ? AddMode.ADD : AddMode.VERIFY_ONLY;
        return calls.coordinator()
                .change(
                        id,
                        one -> one.commitOffsets(producer, offsets, mode),
                        guard::apply,
                        deadline);
    }

    /// Decides the transaction of `producer`, and returns the producer for the next one.
    ///
    /// @param supportsEpochBump whether the producer expects a new epoch, as in KIP-890
    public ProducerEpoch end(
            String id,
            ProducerEpoch producer,
            boolean commits,
            boolean supportsEpochBump,
            Deadline deadline) {
        return end(id, producer, commits, supportsEpochBump, (_, _) -> {}, deadline);
    }

    /// The same with a `check`.
    ///
    /// @param check sees the ongoing transaction before the decision, with the `System.nanoTime` at
    ///   which this node learned of it, and may throw
    public ProducerEpoch end(
            String id,
            ProducerEpoch producer,
            boolean commits,
            boolean supportsEpochBump,
            ObjLongConsumer<TransactionState> check,
            Deadline deadline) {
        TransactionCoordinator coordinator = calls.coordinator();
        Result result = commits ? Result.COMMIT : Result.ABORT;
        Version version = supportsEpochBump ? Version.TV_2 : Version.TV_1;
        return coordinator
                .change(
                        id,
                        one -> {
                            if (Transaction.isOngoing(one.state())
                                    && one.state().getProducer().equals(producer)) {
                                check.accept(one.state(), coordinator.beganNanos(id));
                            }
                            return one.end(producer, result, version);
                        },
                        deadline)
                .getProducer();
    }

    /// The state of `id`; empty if the id is unknown.
    public Optional<TransactionState> describe(String id, Deadline deadline) {
        return Optional.of(calls.coordinator().change(id, Transaction::state, deadline))
                .filter(state -> state.getRevision() > 0);
    }

    /// The states of all ids; none unless this node is the coordinator.
    public List<TransactionState> list(Deadline deadline) {
        return calls.led().map(coordinator -> coordinator.all(deadline)).orElse(List.of());
    }

    /// The ids of the partitions for which an undecided transaction has an offset of `group`. Call
    /// this after a barrier, and before reading the group.
    public Set<Long> pendingOffsets(String group) {
        return calls
                .ledGroups()
                .orElseThrow(() -> new LogUnavailableException("this node is not the coordinator"))
                .replicated()
                .transactionalIds()
                .unfinished()
                .stream()
                .filter(Transaction::isOngoing)
                .flatMap(state ->
                        state
                                .getOffsetsOrDefault(group, Group.getDefaultInstance())
                                .getCommitsMap()
                                .keySet()
                                .stream())
                .collect(Collectors.toSet());
    }

    /// Deletes the pending offsets that the change `deletion` of a group covers, so that no commit
    /// brings them back. Their transactions neither change nor end meanwhile.
    ///
    /// @param deleter checks and makes `deletion`. Right before it proposes that change, it runs
    ///   its argument, which does not wait.
    public void deleteOffsets(Group deletion, Consumer<Runnable> deleter, Deadline deadline) {
        calls.coordinator().deleteOffsets(deletion, deleter, deadline);
    }

    /// Whether this node leads `partition`, and takes batches of `producer` there without [#begin].
    public boolean hasBegun(PartitionEntry partition, ProducerEpoch producer) {
        return routes.leading(partition)
                .filter(replica -> replica.replicated().markers().admit(producer))
                .isPresent();
    }

    /// Whether `partition`, which this node must lead, has a stored or proposed batch of
    /// `producer`.
    public boolean knows(PartitionEntry partition, ProducerEpoch producer) {
        return led(partition).replicated().sequences().knows(producer.getId());
    }

    /// A `System.nanoTime` after which `partition`, which this node must lead, has aborted no
    /// transaction of `producer`. It is empty if there has been no such abort.
    public OptionalLong lastAbortNanos(PartitionEntry partition, ProducerEpoch producer) {
        return led(partition).replicated().aborts().last(producer);
    }

    private Replica led(PartitionEntry partition) {
        return routes.leading(partition)
                .orElseThrow(
                        () -> new LogUnavailableException("this node does not lead the partition"));
    }

    /// Asks the coordinator whether `producer` may write to `partitions`, and opens its transaction
    /// in those that this node leads.
    ///
    /// @param mayAdd whether the producer need not have added them, as in KIP-890
    public void begin(
            String id,
            ProducerEpoch producer,
            Collection<PartitionEntry> partitions,
            boolean mayAdd,
            Deadline deadline) {
        Marker marker =
                calls.join(
                        JoinRequest.newBuilder()
                                .setId(id)
                                .setProducer(producer)
                                .putAllPartitions(names(partitions))
                                .setAdds(mayAdd)
                                .build(),
                        deadline);
        partitions.forEach(partition ->
                routes.leading(partition)
                        .ifPresent(replica -> replica.replicated().markers().begin(marker)));
    }

    /// Aborts the transaction that `producer` has open in `partition`, and so in all its
    /// partitions, unless it is committed.
    public void abort(PartitionEntry partition, ProducerEpoch producer, Deadline deadline) {
        Replica replica = led(partition);
        for (OpenTransaction open : replica.partition().transactions().open()) {
            ProducerEpoch writer = open.getBegin().getProducer();
            if (writer.getId() == producer.getId() && producer.getEpoch() < writer.getEpoch()) {
                throw RejectionReason.INVALID_PRODUCER_EPOCH.exception(
                        "the open transaction has a later epoch");
            } else if (writer.getId() == producer.getId()) {
                Marker outcome =
                        calls.resolve(
                                open.getBegin().toBuilder().setKind(Marker.Kind.KIND_ABORT).build(),
                                deadline);
                calls.end(replica, outcome, deadline);
                if (outcome.getKind() == Marker.Kind.KIND_COMMIT) {
                    throw RejectionReason.INVALID_TXN_STATE.exception(
                            "the transaction is committed");
                }
            }
        }
    }
}
