package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.consensus.ClusterNode;
import proglog.course.Client;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;
import proglog.v1.LogGrpc;

final class KillsTest {

    @Test
    void findsNoFaultInNodesThatKeepTheirLog() throws IOException {
        assertThat(run(_ -> {}))
                .extracting(Audit::summary)
                .containsExactly(
                        "a has 400 records: 0 lost, 0 doubled, 0 reordered, 0 invented",
                        "b has 400 records: 0 lost, 0 doubled, 0 reordered, 0 invented",
                        "c has 400 records: 0 lost, 0 doubled, 0 reordered, 0 invented");
    }

    @Test
    void findsALostRecord() throws IOException {
        Audit audit = run(List::removeFirst).getFirst();

        assertThat(audit.lost()).hasSize(1);
        assertThat(audit.examples().getFirst())
                .endsWith("-1 was acknowledged at offset 0, and is not on a");
    }

    @Test
    void findsADoubledRecord() throws IOException {
        Audit audit = run(log -> log.add(log.getFirst())).getFirst();

        assertThat(audit.summary()).endsWith("0 lost, 1 doubled, 0 reordered, 0 invented");
        assertThat(audit.isClean()).isFalse();
    }

    @Test
    void findsRecordsThatHaveChangedPlaces() throws IOException {
        Audit audit = run(log -> Collections.swap(log, 0, 1)).getFirst();

        assertThat(audit.summary()).endsWith("0 lost, 0 doubled, 2 reordered, 0 invented");
        assertThat(audit.isClean()).isFalse();
    }

    @Test
    void findsARecordThatNoClientHasAppended() throws IOException {
        Audit audit = run(log -> log.add("stray")).getFirst();

        assertThat(audit.summary()).endsWith("0 lost, 0 doubled, 0 reordered, 1 invented");
        assertThat(audit.isClean()).isFalse();
    }

    @Test
    void findsAnAppendThatIsStoredBeforeAnEarlierOneOfItsWriter() {
        var acks = List.of(new Audit.Ack("w", "first", 1), new Audit.Ack("w", "second", 0));

        assertThat(Audit.of("a", List.of("second", "first"), acks).reordered())
                .containsExactly("second was acknowledged at offset 0, after first at 1");
    }

    @Test
    void endsWithoutAVerdictWhenAClientThrows() throws IOException {
        try (SharedLog nodes = new SharedLog(_ -> {})) {
            assertThatIOException()
                    .isThrownBy(() ->
                            Kills.run(
                                    nodes,
                                    _ -> {
                                        throw new IllegalStateException("broken");
                                    },
                                    1,
                                    _ -> {}))
                    .withMessageContaining("a client has thrown")
                    .withRootCauseInstanceOf(IllegalStateException.class);
        }
    }

    private static List<Audit> run(Consumer<List<String>> damage) throws IOException {
        try (SharedLog nodes = new SharedLog(damage)) {
            return Kills.run(nodes, _ -> nodes.client(), 1, _ -> {});
        }
    }

    /// Three nodes that are one list, which is damaged when all of them are killed.
    private static final class SharedLog extends LogGrpc.LogImplBase
            implements Nodes, AutoCloseable {

        private final List<String> log = new ArrayList<>(); // guarded by this
        private final Consumer<List<String>> damage;
        private final String name = InProcessServerBuilder.generateName();
        private final Server server;

        SharedLog(Consumer<List<String>> damage) throws IOException {
            this.damage = damage;
            this.server =
                    InProcessServerBuilder.forName(name)
                            .directExecutor()
                            .addService(this)
                            .build()
                            .start();
        }

        Client client() {
            return new Client() {
                @Override
                public long append(List<byte[]> values) {
                    synchronized (SharedLog.this) {
                        log.add(new String(values.getFirst(), UTF_8));
                        return log.size() - 1L;
                    }
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void getServers(GetServersRequest request, StreamObserver<GetServersResponse> call) {
            var response = GetServersResponse.newBuilder();
            for (ClusterNode node : all()) {
                response.addServersBuilder()
                        .setId(node.name())
                        .setIsLeader(node.name().equals("a"));
            }
            call.onNext(response.build());
            call.onCompleted();
        }

        @Override
        public synchronized void consume(
                ConsumeRequest request, StreamObserver<ConsumeResponse> call) {
            if (request.getOffset() >= log.size()) {
                call.onError(Status.OUT_OF_RANGE.asException());
                return;
            }
            var response = ConsumeResponse.newBuilder();
            String value = log.get((int) request.getOffset());
            response.getRecordBuilder().setValue(ByteString.copyFromUtf8(value));
            call.onNext(response.build());
            call.onCompleted();
        }

        @Override
        public List<ClusterNode> all() {
            return Stream.of("a", "b", "c").map(node -> new ClusterNode(node, node, node)).toList();
        }

        @Override
        public void start(List<ClusterNode> nodes) {}

        @Override
        public synchronized void kill(List<ClusterNode> nodes) {
            if (nodes.equals(all())) {
                damage.accept(log);
            }
        }

        @Override
        public void requireRunning() {}

        @Override
        public ManagedChannel connect(String address) {
            return InProcessChannelBuilder.forName(name).directExecutor().build();
        }

        @Override
        public void close() {
            server.shutdownNow();
        }
    }
}
