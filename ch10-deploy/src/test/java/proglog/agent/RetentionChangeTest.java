package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.v1.GetOffsetsRequest;

/// A new retention reaches a replica that goes on running.
@Tag("seconds")
final class RetentionChangeTest {

    // A producer without idempotence would store a failed append twice, and one with acks=0 would
    // lose it.
    @Test
    void noAppendFailsWhileALowerLimitTakesEffect(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.start("a");
            try (Proglog client = agents.connect("root");
                    RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                NamedLog log = client.logs().create("clicks");
                long next = append(raw, 0);

                client.logs().configure("clicks", Retention.newBuilder().setBytes(1 << 17).build());

                while (log.offsets().first() == 0) {
                    next = append(raw, next);
                }
                assertThat(log.offsets().next()).isEqualTo(next);
            }
        }
    }

    @Test
    @Tag("slow")
    void replicasWithDifferentSegmentsKeepTheSameNewestRecords(@TempDir Path folder)
            throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.settings("a").put(Setting.SEGMENT_BYTES, "1000000");
            agents.settings("b").put(Setting.SEGMENT_BYTES, "250000");
            agents.settings("c").put(Setting.SEGMENT_BYTES, "650000");
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                NamedLog log = client.logs().create("clicks");
                TestPartitions.awaitWhole(client, "clicks", 3);
                for (int i = 0; i < 40; i++) {
                    log.values().log().append(Bytes.wrap(new byte[100_000]));
                }

                client.logs()
                        .configure("clicks", Retention.newBuilder().setBytes(2_000_000).build());

                long first = awaitAgreement(agents, List.of("a", "b", "c"));
                assertThat(first).isLessThanOrEqualTo(20);
                String leader = client.logs().describe("clicks").getLeader();
                agents.stop(leader);
                List<String> others =
                        Stream.of("a", "b", "c").filter(node -> !node.equals(leader)).toList();
                assertThat(awaitAgreement(agents, others)).isBetween(first, 20L);
            }
        }
    }

    // The first offset, once it has moved and all `nodes` have it.
    private static long awaitAgreement(TestAgents agents, List<String> nodes) {
        Set<Long> firsts = new HashSet<>();
        Background.until(() -> {
            firsts.clear();
            nodes.forEach(node -> firsts.add(firstOffset(agents, node)));
            return firsts.size() == 1 && !firsts.contains(0L);
        });
        return firsts.iterator().next();
    }

    private static long firstOffset(TestAgents agents, String node) {
        Metadata named = new Metadata();
        named.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), "clicks");
        String address = "127.0.0.1:" + agents.agent(node).rpcAddress().getPort();
        ManagedChannel channel =
                assertDoesNotThrow(
                        () -> Grpc.newChannelBuilder(address, agents.credentials("root")).build());
        try {
            return LogsGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(named))
                    .withDeadlineAfter(Duration.ofSeconds(30))
                    .getOffsets(GetOffsetsRequest.getDefaultInstance())
                    .getFirst();
        } catch (StatusRuntimeException _) { // an election
            return 0;
        } finally {
            channel.shutdownNow();
        }
    }

    private static long append(RawKafka raw, long first) throws Exception {
        int inFlight = 4;
        for (int i = 0; i < inFlight; i++) {
            raw.produce(
                    "clicks",
                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[4_000])));
        }
        for (int i = 0; i < inFlight; i++) {
            assertThat(raw.produced()).isEqualTo(String.valueOf(first + i));
        }
        return first + inFlight;
    }
}
