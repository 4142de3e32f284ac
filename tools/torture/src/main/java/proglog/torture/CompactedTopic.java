package proglog.torture;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.StoredMessage;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.torture.progress.Patience;
import proglog.v1.ConsumeRequest;

/// A compacted topic in a run. Its one idempotent producer derives each record from the record's
/// offset, so any reader knows which table the topic must hold. Every 40 records it moves on to ten
/// new keys, and deletes five of the old keys permanently. Most faults outlast the tombstones. For
/// one thread only.
record CompactedTopic(
        TortureCluster cluster,
        PartitionOperator operator,
        ClientContext context,
        ViolationLog violations) {

    static final String NAME = "table";

    private static final String PROMISE =
            "a compacted topic holds the latest value of each key, and no deleted key";
    private static final int BURST = 13;
    private static final Duration TOMBSTONES = Duration.ofSeconds(4);

    static Message recordAt(long offset) {
        boolean isTombstone = offset % 40 >= 30 && offset % 2 == 0;
        return Message.of(isTombstone ? Bytes.NULL : Bytes.utf8("value " + offset))
                .withKey(offset / 40 + "-" + offset % 10);
    }

    /// What is wrong with the records that were `read` of a topic that ends at `end`.
    static Optional<String> compare(SortedMap<Long, Message> read, long end) {
        Map<Bytes, Bytes> expected =
                table(LongStream.range(0, end).mapToObj(CompactedTopic::recordAt));
        Map<Bytes, Bytes> found = table(read.values().stream());
        return read.keySet().stream()
                .filter(offset -> !recordAt(offset).equals(read.get(offset)))
                .map("another record is at offset %s"::formatted)
                .findFirst()
                .or(() ->
                        Stream.concat(expected.keySet().stream(), found.keySet().stream())
                                .filter(key -> !Objects.equals(expected.get(key), found.get(key)))
                                .map(key ->
                                        "the key %s has %s instead of %s"
                                                .formatted(key, found.get(key), expected.get(key)))
                                .findFirst());
    }

    private static Map<Bytes, Bytes> table(Stream<Message> records) {
        Map<Bytes, Bytes> table = new HashMap<>();
        records.forEach(one ->
                table.compute(
                        one.key().orElseThrow(),
                        (_, _) -> one.value().isNull() ? null : one.value()));
        return table;
    }

    /// What is wrong with the topic in a restored backup, which must reach the offset
    /// `acknowledged`.
    static Optional<String> compareRestored(NamedLog log, long acknowledged)
            throws InterruptedException {
        long end = log.offsets().next();
        SortedMap<Long, Message> read = new TreeMap<>();
        try (MessageConsumer consumer = log.consumer(0)) {
            while (consumer.position() < end) {
                StoredMessage next = consumer.poll(Patience.CLIENT_TIMEOUT).orElseThrow();
                read.put(next.offset(), next.message());
            }
        }
        return compare(read, Math.max(end, acknowledged));
    }

    /// Creates the topic, and starts its client.
    void start(ClientThreads clients, long pauseMillis) {
        var _ =
                operator.client()
                        .logs()
                        .create(
                                NAME,
                                Retention.getDefaultInstance(),
                                1,
                                Map.of(
                                        "cleanup.policy",
                                        "compact",
                                        "max.compaction.lag.ms",
                                        "1500",
                                        "delete.retention.ms",
                                        String.valueOf(TOMBSTONES.toMillis())));
        PartitionLedger.Life ledger = context.ledger().created(NAME);
        clients.add("the compacted topic", () -> run(ledger, pauseMillis));
    }

    private void run(PartitionLedger.Life ledger, long pauseMillis)
            throws IOException, InterruptedException {
        Map<String, Object> settings = KafkaClients.settings(cluster, "root");
        settings.putAll(
                Map.of(
                        "delivery.timeout.ms",
                        (int) Patience.CLIENT_TIMEOUT.toMillis(),
                        "max.block.ms",
                        Patience.CLIENT_TIMEOUT.toMillis(),
                        "compression.type",
                        "lz4"));
        List<TortureNode> nodes = cluster.voters();
        long end = 0;
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            do {
                for (var sent :
                        LongStream.range(end, end + BURST)
                                .mapToObj(offset -> producer.send(toSend(recordAt(offset))))
                                .toList()) {
                    var _ = sent.get();
                }
                end += BURST;
                ledger.acknowledged(end - 1, Bytes.EMPTY);
                var _ = check(nodes.get((int) (end / BURST % nodes.size())), end);
            } while (context.pause(pauseMillis));
        } catch (ExecutionException failure) {
            throw new IOException(
                    "the producer of the compacted topic has failed", failure.getCause());
        }
        for (TortureNode node : nodes) {
            requireShrunk(node, end);
        }
    }

    private static ProducerRecord<byte[], byte[]> toSend(Message message) {
        return new ProducerRecord<>(
                NAME,
                message.key().orElseThrow().toByteArray(),
                message.value().isNull() ? null : message.value().toByteArray());
    }

    private void requireShrunk(TortureNode node, long end) throws InterruptedException {
        if (!context.patience().await(() -> check(node, end) <= end / 4 + 10)) {
            violations.add("a compacted topic shrinks to its keys", "not on " + node);
        }
    }

    // Returns the number of records. A read that is too slow to see every tombstone is given up.
    private long check(TortureNode node, long end) {
        Metadata envelopes = new Metadata();
        envelopes.put(
                Metadata.Key.of("proglog-envelopes", Metadata.ASCII_STRING_MARSHALLER), "true");
        var calls =
                LogsGrpc.newBlockingStub(context.connections().channel(node.number()))
                        .withInterceptors(
                                NodeConnections.naming(NAME),
                                MetadataUtils.newAttachHeadersInterceptor(envelopes))
                        .withDeadlineAfter(TOMBSTONES.dividedBy(3));
        SortedMap<Long, Message> read = new TreeMap<>();
        try {
            var stream =
                    calls.consumeStream(
                            ConsumeRequest.newBuilder()
                                    .setAcceptsGaps(true)
                                    .setMaxBatchBytes(1 << 16)
                                    .build());
            while (!read.containsKey(end - 1)) {
                for (var batch : stream.next().getBatchesList()) {
                    for (int i = 0; i < batch.getValuesCount(); i++) {
                        read.put(
                                batch.getFirstOffset() + i,
                                Message.ofEnvelope(Bytes.wrap(batch.getValues(i).toByteArray())));
                    }
                }
            }
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                violations.add(PROMISE, node + ": " + failure.getMessage());
            }
            return Long.MAX_VALUE;
        }
        compare(read, end)
                .ifPresent(difference -> violations.add(PROMISE, node + ": " + difference));
        context.figures().count("reads of the compacted topic compared");
        context.figures().raise("records removed by compaction", end - read.size());
        return read.size();
    }
}
