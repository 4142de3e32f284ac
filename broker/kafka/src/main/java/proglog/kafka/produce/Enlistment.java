package proglog.kafka.produce;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ConcurrentTransactionsException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.kafka.network.Connection;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TopicIds;
import proglog.kafka.protocol.TransactionErrors;
import proglog.topics.Transactions;
import proglog.topics.access.Need;
import proglog.topics.partition.Partition;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ProducerEpoch;

/// Opens a producer's transaction in the partitions of one Produce request, with one call to the
/// coordinator. A partition in which the transaction is open needs no call. Only the connection's
/// thread uses it.
final class Enlistment {

    private static final short ADDS_FROM = 12; // KIP-890
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final TopicIds ids;
    private final Transactions transactions;
    private final ProduceRequestData request;
    private final short version;
    private final Connection connection;
    private Optional<Call> call = Optional.empty();

    private record Call(ProducerEpoch producer, CompletableFuture<?> done) {}

    Enlistment(
            Transactions transactions,
            TopicIds ids,
            ProduceRequestData request,
            short version,
            Connection connection) {
        this.ids = ids;
        this.transactions = transactions;
        this.request = request;
        this.version = version;
        this.connection = connection;
    }

    /// Returns once the transactional `batch` may be appended to `partition`.
    void require(PartitionEntry partition, RecordBatch batch) {
        if (request.transactionalId() == null) {
            throw Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.exception(
                    "a transactional batch needs a transactional id");
        }
        connection.caller().require(Need.TRANSACT, request.transactionalId());
        ProducerEpoch producer =
                TransactionErrors.producer(batch.producerId(), batch.producerEpoch());
        if (!transactions.hasBegun(partition, producer)) {
            call = call.or(() -> Optional.of(new Call(producer, begin(producer))));
            if (!call.orElseThrow().producer().equals(producer)) {
                throw Errors.INVALID_PRODUCER_ID_MAPPING.exception(
                        "the batches of a request must have one producer");
            }
            await(call.orElseThrow().done());
        }
        // Each transaction has an epoch of its own, so no forgotten producer continues a sequence.
        if (version >= ADDS_FROM
                && batch.baseSequence() != 0
                && !transactions.knows(partition, producer)) {
            throw Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception(
                    "the transaction's first batch is missing");
        }
    }

    /// Whether the transaction of `batch` is open in `partition`.
    boolean hasBegun(PartitionEntry partition, RecordBatch batch) {
        return transactions.hasBegun(
                partition, TransactionErrors.producer(batch.producerId(), batch.producerEpoch()));
    }

    /// Rejects the transactional `batch` if it may be of a transaction that its producer has
    /// aborted. A late batch of a committed one is a duplicate, which the partition recognizes.
    void requireTimely(PartitionEntry partition, RecordBatch batch) {
        if (version >= ADDS_FROM) { // the epoch says which transaction the batch means
            return;
        }
        String id = Objects.requireNonNull(request.transactionalId());
        Presence presence = Presence.on(connection);
        OptionalLong abort =
                transactions.lastAbortNanos(
                        partition,
                        TransactionErrors.producer(batch.producerId(), batch.producerEpoch()));
        if (abort.isPresent()
                && !presence.isShownSince(id, abort.getAsLong())
                && !presence.isRetrySince(
                        id, abort.getAsLong(), List.of(partition.getId(), batch.baseSequence()))) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception(
                    "the batch may belong to an aborted transaction, so the producer must retry"
                            + " it");
        }
    }

    private CompletableFuture<?> begin(ProducerEpoch producer) {
        List<PartitionEntry> partitions = new ArrayList<>();
        for (ProduceRequestData.TopicProduceData topic : request.topicData()) {
            var requested = RequestedTopic.of(topic.name(), topic.topicId(), version);
            topic.partitionData()
                    .forEach(sent ->
                            permitted(requested, sent.index())
                                    .filter(partition ->
                                            !transactions.hasBegun(partition, producer))
                                    .ifPresent(partitions::add));
        }
        String id = request.transactionalId();
        return CompletableFuture.runAsync(
                () ->
                        transactions.begin(
                                id,
                                producer,
                                partitions,
                                version >= ADDS_FROM,
                                Deadline.after(PATIENCE)),
                Thread.ofVirtual().name("kafka-transaction")::start);
    }

    private Optional<PartitionEntry> permitted(RequestedTopic requested, int index) {
        try {
            RequestedTopic topic = ids.resolve(requested);
            return connection.caller().has(Need.PRODUCE, topic.name())
                    ? Optional.of(ids.partition(topic, index))
                    : Optional.empty();
        } catch (ApiException | LogUnavailableException _) {
            return Optional.empty(); // the partition's batch gets that error in its turn
        }
    }

    // Every producer retries NOT_ENOUGH_REPLICAS, and keeps its leader.
    private void await(CompletableFuture<?> done) {
        if (!done.isDone()) {
            var _ = done.whenComplete((_, _) -> connection.wake());
            connection.await(done::isDone, Deadline.after(PATIENCE));
        }
        try {
            TransactionErrors.translating(() -> {
                var _ = Deadline.after(Duration.ZERO).await(done);
            });
        } catch (CommitLogException | ConcurrentTransactionsException failure) {
            throw Errors.NOT_ENOUGH_REPLICAS.exception(
                    "the transaction cannot begin yet: " + failure.getMessage());
        } catch (InvalidTxnStateException rejection) {
            throw Errors.TRANSACTION_ABORTABLE.exception(rejection.getMessage());
        }
    }

    /// Fails if the batch at `offset` was stored after its transaction had ended.
    static void requireInTransaction(Partition partition, long offset) {
        if (partition.transactions().isAborted(offset)) {
            throw Errors.INVALID_PRODUCER_EPOCH.exception(
                    "the transaction has ended, so the batch is aborted");
        }
    }
}
