package proglog.exam;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.consensus.ClusterNode;
import proglog.course.node.ProcessCluster;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// Calls a secure cluster, which has records, as the clients that it must reject. For one thread
/// only.
record Strangers(Sitting sitting) {

    /// The first call that a node has not rejected, in a sentence.
    Optional<String> firstServed() throws IOException {
        Path certs = ProcessCluster.certificates(sitting.folder());
        Map<String, ChannelCredentials> strangers = new LinkedHashMap<>();
        strangers.put("a client without TLS", InsecureChannelCredentials.create());
        strangers.put(
                "a client without a certificate",
                TlsChannelCredentials.newBuilder()
                        .trustManager(certs.resolve("ca.pem").toFile())
                        .build());
        strangers.put("a client without permission", Sitting.clientTls(sitting.folder(), "nobody"));
        for (ClusterNode node : sitting.nodes()) {
            for (var stranger : strangers.entrySet()) {
                if (isServed(node, stranger.getValue())) {
                    return Optional.of(
                            "node %s serves %s".formatted(node.name(), stranger.getKey()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isServed(ClusterNode node, ChannelCredentials credentials) {
        ManagedChannel channel = Grpc.newChannelBuilder(node.rpcAddress(), credentials).build();
        try {
            var stub = LogGrpc.newBlockingStub(channel).withDeadlineAfter(Sitting.LIMIT);
            var append = ProduceRequest.newBuilder().addValues(ByteString.copyFromUtf8("stranger"));
            return succeeds(() -> stub.consume(ConsumeRequest.getDefaultInstance()))
                    || succeeds(() -> stub.produce(append.build()));
        } finally {
            channel.shutdownNow();
        }
    }

    private static boolean succeeds(Supplier<?> call) {
        try {
            var _ = call.get();
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }
}
