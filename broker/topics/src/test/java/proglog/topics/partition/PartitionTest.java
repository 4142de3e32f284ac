package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.partition.LoneReplica.deadline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CommitLogContract;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.consensus.PeerNetwork;
import proglog.grpc.RejectedException;
import proglog.loadbalance.Message;
import proglog.logs.v1.Envelope;
import proglog.topics.replicas.EnvelopedLog;
import proglog.topics.replicas.Replica.Values;
import proglog.topics.v1.PartitionEntry;

/// Both kinds of batch go in under the same rules, and come out by one read.
final class PartitionTest {

    private static PeerNetwork network;

    @TempDir private Path directory;

    @BeforeAll
    static void start(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    private LoneReplica open(PartitionEntry settings) throws IOException {
        return LoneReplica.open(network, directory, settings, InstantSource.system());
    }

    @Nested
    final class AsOurClientsSeeIt implements CommitLogContract {

        // The node closes a replica, not its view, so the proxy does that for the contract.
        @Override
        public CommitLog open(Path directory, InstantSource clock) {
            try {
                PartitionEntry settings = PartitionEntry.getDefaultInstance();
                LoneReplica replica = LoneReplica.open(network, directory, settings, clock);
                CommitLog view = new EnvelopedLog(replica.partition(settings), Values.PLAIN);
                return (CommitLog)
                        Proxy.newProxyInstance(
                                CommitLog.class.getClassLoader(),
                                new Class<?>[] {CommitLog.class},
                                (_, method, arguments) -> {
                                    if (method.getName().equals("close")) {
                                        replica.close();
                                    }
                                    try {
                                        return method.invoke(view, arguments);
                                    } catch (InvocationTargetException e) {
                                        throw e.getCause();
                                    }
                                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readsBothFormsBeforeAndAfterATrimAndACleaning(boolean understandsKafka)
            throws IOException {
        try (LoneReplica replica = open(LoneReplica.compacted().build())) {
            Partition partition = replica.partition();
            appendAsKafka(partition, "a", "b", "a");
            appendAsEnvelopes(partition, "b", "c");
            appendAsKafka(partition, "d");

            assertThat(readFrom(1, partition, understandsKafka))
                    .isEqualTo(understandsKafka ? "[0, 3) 3b 4c [5, 6)" : "1b 2a 3b 4c 5d");

            var _ = partition.trim(OptionalLong.of(1), deadline());
            assertThat(replica.clean()).isTrue();
            appendAsKafka(partition, "e");

            assertThat(readFrom(1, partition, understandsKafka))
                    .isEqualTo("2a 3b 4c 5d " + (understandsKafka ? "[6, 7)" : "6e"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "max.message.bytes, 2, a, MESSAGE_TOO_LARGE",
        "cleanup.policy, compact, '', INVALID_RECORD"
    })
    void holdsBothFormsToARule(String setting, String value, String key, String reason)
            throws IOException {
        PartitionEntry settings = PartitionEntry.newBuilder().putSettings(setting, value).build();
        try (LoneReplica replica = open(settings)) {
            Partition partition = replica.partition(settings);

            for (Runnable append :
                    List.<Runnable>of(
                            () -> appendAsKafka(partition, key),
                            () -> appendAsEnvelopes(partition, key))) {
                assertThatThrownBy(append::run)
                        .isInstanceOfSatisfying(
                                RejectedException.class,
                                one ->
                                        assertThat(RejectedException.reasonOf(one))
                                                .contains(reason));
            }
            assertThat(partition.offsets().isEmpty()).isTrue();
        }
    }

    @Test
    void givesBothFormsTheTimeOfTheirAppend() throws IOException {
        PartitionEntry settings =
                PartitionEntry.newBuilder()
                        .putSettings("message.timestamp.type", "LogAppendTime")
                        .build();
        try (LoneReplica replica = open(settings)) {
            Partition partition = replica.partition(settings);
            appendAsKafka(partition, "a");
            appendAsEnvelopes(partition, "b");

            for (long offset = 0; offset < 2; offset++) {
                Bytes stored = partition.read(offset).value();
                assertThat(Envelope.parseFrom(stored.asByteBuffer()).getIsAppendTime()).isTrue();
            }
        }
    }

    @Test
    void proposesABatchInTheArrayInWhichItArrived() throws IOException {
        try (LoneReplica replica = open(PartitionEntry.getDefaultInstance())) {
            Partition partition = replica.partition(PartitionEntry.getDefaultInstance());
            ByteBuffer sent =
                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[9]))
                            .buffer();
            ByteBuffer arrived = KafkaBatch.allocate(sent.remaining()).put(sent).flip();

            KafkaBatch batch = partition.validate(arrived, KafkaBatch.MAX_WEIGHT, (_, _) -> {});
            var _ = partition.appender().begin(batch, deadline()).await();

            CommandLog raft = replica.log().consensus().commands().orElseThrow();
            assertThat(raft.read(raft.indexOf(0)).command())
                    .isEqualTo(
                            Bytes.wrap(
                                    arrived.array(), 0, arrived.arrayOffset() + arrived.limit()));
        }
    }

    // An empty key stands for none.
    private static void appendAsKafka(Partition partition, String... keys) {
        SimpleRecord[] records =
                List.of(keys).stream()
                        .map(key -> key.isEmpty() ? null : Bytes.utf8(key).toByteArray())
                        .map(key -> new SimpleRecord(1, key, new byte[] {1}))
                        .toArray(SimpleRecord[]::new);
        ByteBuffer sent = MemoryRecords.withRecords(Compression.lz4().build(), records).buffer();
        KafkaBatch batch = partition.validate(sent, KafkaBatch.MAX_WEIGHT, (_, _) -> {});
        var _ = partition.appender().begin(batch, deadline()).await();
    }

    private static void appendAsEnvelopes(Partition partition, String... keys) {
        Message keyless = Message.of(Bytes.utf8("value"));
        List<Bytes> envelopes =
                List.of(keys).stream()
                        .map(key -> key.isEmpty() ? keyless : keyless.withKey(Bytes.utf8(key)))
                        .map(Message::toEnvelope)
                        .toList();
        var _ = partition.append(Batch.of(envelopes), deadline());
    }

    // A batch as its offsets, and an envelope as its offset and key.
    private static String readFrom(long first, Partition partition, boolean understandsKafka) {
        List<String> seen = new ArrayList<>();
        long[] next = {first};
        Partition.Reader reader =
                new Partition.Reader() {
                    @Override
                    public boolean understands(Bytes kafkaBatch) {
                        return understandsKafka;
                    }

                    @Override
                    public boolean addBatch(OffsetRange offsets, Bytes kafkaBatch) {
                        next[0] = offsets.next();
                        return seen.add(offsets.toString());
                    }

                    @Override
                    public boolean addEnvelope(LogRecord record) {
                        next[0] = record.offset() + 1;
                        Bytes key = Message.ofEnvelope(record.value()).key().orElseThrow();
                        return seen.add(record.offset() + key.toUtf8());
                    }
                };
        for (long end = partition.offsets().next(); next[0] < end; ) {
            long before = next[0];
            partition.read(new OffsetRange(before, end), reader, ByteBuffer::allocate);
            assertThat(next[0]).isGreaterThan(before);
        }
        return String.join(" ", seen);
    }
}
