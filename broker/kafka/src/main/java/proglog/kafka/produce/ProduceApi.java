package proglog.kafka.produce;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.kafka.fetch.LeaderHints;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Connection;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TopicIds;
import proglog.limits.LogThrottle;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.ReplicaRoom;
import proglog.topics.Transactions;
import proglog.topics.access.Need;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.Partition;
import proglog.topics.v1.PartitionEntry;

/// Appends the batches of producers. Whatever `acks` is set to, an acknowledgement means that a
/// majority of the replicas has synced the batch, or more with [MinInSync]. Thread-safe.
public final class ProduceApi {

    private static final Logger logger = LoggerFactory.getLogger(ProduceApi.class);

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

    // If a partition commits nothing for this long, its waiting batches are rejected to free
    // memory. With acks=0 those batches are lost, so that timeout must outlast a short disk stall.
    private static final Duration STUCK = Duration.ofMillis(600);
    private static final Duration STUCK_WITHOUT_ACKS = Duration.ofSeconds(3);

    private final MetadataCache metadata;
    private final LocalReplicas replicas;
    private final Transactions transactions;
    private final TopicIds ids;
    private final MemoryPool requests;
    private final MemoryPool records = new MemoryPool(Limits.BUDGET_BYTES); // until their commit
    private final MemoryPool responses;
    private final ReplicaRoom room;
    // A response has no room for the reason of a rejection.
    private final LogThrottle rejections = LogThrottle.oncePer(Duration.ofMinutes(1), logger::warn);
    private final Map<Partition, Backlog> backlogs =
            Collections.synchronizedMap(new WeakHashMap<>());

    public ProduceApi(
            MetadataCache metadata,
            LocalReplicas replicas,
            Transactions transactions,
            MemoryPool requests,
            MemoryPool responses) {
        this(metadata, replicas, transactions, requests, responses, ReplicaRoom.MAX_BYTES);
    }

    ProduceApi(
            MetadataCache metadata,
            LocalReplicas replicas,
            Transactions transactions,
            MemoryPool requests,
            MemoryPool responses,
            long producersBytes) {
        this.metadata = metadata;
        this.replicas = replicas;
        this.transactions = transactions;
        this.ids = new TopicIds(metadata);
        this.requests = requests;
        this.responses = responses;
        this.room = replicas.room(producersBytes);
    }

    /// Serves a producer without a transactional id.
    public InitProducerIdResponseData newProducer(
            InitProducerIdRequestData request, Caller caller) {
        if ((request.producerId() == -1) != (request.producerEpoch() == -1)) {
            throw Errors.INVALID_REQUEST.exception("only one of producer id and epoch is set");
        }

        caller.require(Need.PRODUCER_ID);
        return new InitProducerIdResponseData().setProducerId(transactions.newProducerId());
    }

    /// Starts the appends, and queues the remaining work as steps of `connection`. The steps must
    /// not refer to the request, whose share of the memory is released before the commit.
    public void begin(
            Request request, ProduceRequestData data, Connection connection, Arrival arrival) {
        ProduceResponseData response = new ProduceResponseData();
        LeaderHints hints = new LeaderHints(metadata, arrival, request.version());
        var found = new IdentityHashMap<PartitionProduceResponse, PartitionEntry>(2);
        AppendsInFlight appends = AppendsInFlight.on(connection);
        FaultyRecords faulty = new FaultyRecords();
        Enlistment enlistment =
                new Enlistment(transactions, ids, data, request.version(), connection);
        for (TopicProduceData topic : data.topicData()) {
            var requested = RequestedTopic.of(topic.name(), topic.topicId(), request.version());
            var ofTopic =
                    new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            response.responses().add(ofTopic);
            for (PartitionProduceData sent : topic.partitionData()) {
                ProduceResult result =
                        new ProduceResult(
                                new PartitionProduceResponse()
                                        .setIndex(sent.index())
                                        .setBaseOffset(-1),
                                appends.order().of(requested, sent.index(), sent.records()));
                ofTopic.partitionResponses().add(result.response());
                var _ =
                        result.attempt(() -> {
                            RequestedTopic named = ids.resolve(requested);
                            check(data);
                            connection.caller().require(Need.PRODUCE, named.name());
                            connection.caller().meet(named.name(), sent.index());
                            PartitionEntry partition = ids.partition(named, sent.index());
                            found.put(result.response(), partition);
                            Partition led = led(partition);
                            Append append =
                                    new Append(
                                            partition,
                                            named,
                                            led,
                                            data,
                                            connection,
                                            appends,
                                            result);
                            var _ =
                                    result.attempt(
                                            led,
                                            () ->
                                                    append.begin(
                                                            ProducedBatch.of(
                                                                    sent.records(),
                                                                    request.version()),
                                                            faulty,
                                                            enlistment));
                        });
            }
        }
        boolean wantsResponse = data.acks() != 0;
        Request header = new Request(request.header(), Optional.empty());
        connection.later(() -> {
            if (wantsResponse) {
                found.forEach((result, partition) -> hints.add(partition, result, response));
                connection.respond(
                        header, response, header.version(), connection.client().share(responses));
            } else {
                ProduceResult.requireStored(response, ids);
            }
        });
    }

    private Partition led(PartitionEntry partition) {
        Optional<Partition> led = replicas.awaitLed(partition);
        if (led.isEmpty()) {
            replicas.expectAppend(partition);
        }
        return led.orElseThrow(Errors.NOT_LEADER_OR_FOLLOWER::exception);
    }

    private static void check(ProduceRequestData request) {

        if (Math.abs(request.acks()) > 1) {
            throw Errors.INVALID_REQUIRED_ACKS.exception("set acks to all, 1 or 0");
        }
    }

    /// Appends one batch to its partition. Only the connection's thread uses it.
    private final class Append {

        private final PartitionEntry state;
        private final RequestedTopic topic;
        private final Partition partition;
        private final boolean usesAppendTime;
        private final Backlog backlog;
        private final Duration timeout;
        private final Duration stuck;
        private final Connection connection;
        private final Caller caller; // of this request, which ends before the append
        private final AppendsInFlight appends;
        private final ProduceResult result;
        private final Optional<MinInSync> strict;
        private final CompletableFuture<Long> stored = new CompletableFuture<>(); // if it is strict

        Append(
                PartitionEntry state,
                RequestedTopic topic,
                Partition partition,
                ProduceRequestData request,
                Connection connection,
                AppendsInFlight appends,
                ProduceResult result) {
            this.strict =
                    Optional.of(new MinInSync(metadata, state, partition))
                            .filter(min -> request.acks() == -1 && min.exceedsMajority());
            this.state = state;
            this.topic = topic;
            this.partition = partition;
            this.usesAppendTime = partition.usesAppendTime();
            this.backlog = backlogs.computeIfAbsent(partition, _ -> new Backlog());
            this.timeout = Duration.ofMillis(Math.max(request.timeoutMs(), MIN_TIMEOUT.toMillis()));
            this.stuck = request.acks() == 0 ? STUCK_WITHOUT_ACKS : STUCK;
            this.connection = connection;
            this.caller = connection.caller();
            this.appends = appends;
            this.result = result;
        }

        void begin(ProducedBatch produced, FaultyRecords faulty, Enlistment enlistment) {
            strict.ifPresent(min -> min.require(Errors.NOT_ENOUGH_REPLICAS));
            var faults = faulty.in(result.response(), partition);
            KafkaBatch valid =
                    produced.validate(
                            (sent, maxWeight) -> partition.validate(sent, maxWeight, faults),
                            partition.maxMessageBytes(),
                            this::take);
            DefaultRecordBatch sent = produced.batch();
            requireRoom(sent, enlistment);
            boolean isTransactional = sent.isTransactional();
            if (isTransactional) {
                enlistment.require(state, sent);
            }
            var recompression = Recompression.of(sent, valid, partition);
            MemoryPool.Share share =
                    take(recompression.map(Recompression::memory).orElse(2 * valid.size()));
            Deadline deadline = Deadline.after(timeout);
            try {
                valid = recompression.map(Recompression::run).orElse(valid);
                valid.countFor(principal());
                share.shrink(2 * valid.size()); // as a command and as an entry
                result.place().requireTurn(); // after the last wait
                if (isTransactional) {
                    enlistment.requireTimely(state, sent); // likewise
                }
                appends.begin(
                        partition,
                        valid,
                        deadline,
                        offsets ->
                                finish(
                                        () -> baseOffset(offsets.get(), isTransactional),
                                        share,
                                        deadline));
            } catch (RuntimeException | Error failure) {
                share.close();
                throw failure;
            }
            result.place().began();
            backlog.began(valid.size());
            strict.ifPresent(_ ->
                    connection.after(stored, () -> result.attempt(() -> deadline.await(stored))));
        }

        private void requireRoom(RecordBatch sent, Enlistment enlistment) {
            if (sent.isTransactional() && !enlistment.hasBegun(state, sent)) {
                reject(Errors.POLICY_VIOLATION, room.obstacleToTransactions(state, partition));
            }
            if (sent.hasProducerId()) {
                reject(
                        Errors.NOT_ENOUGH_REPLICAS,
                        room.obstacleToProducer(state, partition, sent.producerId(), principal()));
            }
        }

        private String principal() {
            return caller.principal();
        }

        private void reject(Errors error, Optional<String> obstacle) {
            if (obstacle.isPresent()) {
                rejections.log(obstacle.get());
                throw error.exception(obstacle.get());
            }
        }

        // Memory is charged to the partition, so a stalled partition leaves room for the others.
        private MemoryPool.Share take(long bytes) {
            return connection.take(
                    records.open(backlog, backlog, true), bytes, this::rejectIfStuck);
        }

        // A batch that waits holds the memory of its request. A single voter is its own majority.
        private void rejectIfStuck() {
            if (requests.isShort() && backlog.isStuckFor(stuck) && partition.voters() > 1) {
                throw Errors.NOT_ENOUGH_REPLICAS.exception(
                        "the partition has committed nothing for %s ms, while other clients wait for memory; retry, and check its replicas with proglog topic describe"
                                .formatted(stuck.toMillis()));
            }
        }

        private long baseOffset(OffsetRange stored, boolean isTransactional) {
            if (isTransactional) {
                Enlistment.requireInTransaction(partition, stored.first());
            }
            caller.meet(Place.APPEND, topic.name(), result.response().index());
            return stored.first();
        }

        private void finish(LongSupplier baseOffset, MemoryPool.Share share, Deadline deadline) {
            PartitionProduceResponse response = result.response();
            try (share) {
                var _ =
                        result.attempt(
                                partition, () -> response.setBaseOffset(baseOffset.getAsLong()));
            } finally {
                backlog.ended();
                strict.filter(_ -> response.baseOffset() >= 0)
                        .ifPresentOrElse(
                                min -> min.watch(response.baseOffset(), deadline, stored),
                                () -> stored.complete(-1L));
            }
            var _ =
                    KafkaErrors.ofPartition(
                            () -> response.setLogStartOffset(partition.offsets().first()));
            if (usesAppendTime && response.baseOffset() >= 0) {
                var _ =
                        KafkaErrors.ofPartition(() ->
                                response.setLogAppendTimeMs(
                                        partition.appendMillis(response.baseOffset())));
            }
        }
    }
}
