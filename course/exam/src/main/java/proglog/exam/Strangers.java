package proglog.exam;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import proglog.consensus.ClusterNode;
import proglog.course.node.ProcessCluster;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// Calls a secure cluster, which has records, as the clients that it must reject. For one thread
/// only.
record Strangers(Sitting sitting) {

    // A failed handshake ends a call as UNAVAILABLE or, if the connection closes first, as UNKNOWN.
    private static final Set<Code> NOT_ADMITTED =
            Set.of(Code.UNAVAILABLE, Code.UNKNOWN, Code.UNAUTHENTICATED, Code.PERMISSION_DENIED);

    /// A client, and the codes by which a node may reject it.
    record Stranger(String name, ChannelCredentials credentials, Set<Code> rejections) {

        /// What the node at `address` does instead of rejecting this client.
        Optional<String> faultOf(String address) {
            ManagedChannel channel = Grpc.newChannelBuilder(address, credentials).build();
            try {
                var stub = LogGrpc.newBlockingStub(channel).withDeadlineAfter(Sitting.LIMIT);
                var append =
                        ProduceRequest.newBuilder().addValues(ByteString.copyFromUtf8("stranger"));
                return faultIn(() -> stub.consume(ConsumeRequest.getDefaultInstance()))
                        .or(() -> faultIn(() -> stub.produce(append.build())));
            } finally {
                channel.shutdownNow();
            }
        }

        Optional<String> faultIn(Supplier<?> call) {
            try {
                var _ = call.get();
                return Optional.of("serves " + name);
            } catch (StatusRuntimeException failure) {
                Code code = failure.getStatus().getCode();
                return rejections.contains(code)
                        ? Optional.empty()
                        : Optional.of(
                                "does not reject %s, whose call ends with %s"
                                        .formatted(name, code));
            }
        }
    }

    static Stranger withoutTls() {
        return new Stranger(
                "a client without TLS", InsecureChannelCredentials.create(), NOT_ADMITTED);
    }

    /// The first call that a node has not rejected, in a sentence.
    Optional<String> firstServed() throws IOException {
        Path authority = ProcessCluster.certificates(sitting.folder()).resolve("ca.pem");
        List<Stranger> strangers =
                List.of(
                        withoutTls(),
                        new Stranger(
                                "a client without a certificate",
                                TlsChannelCredentials.newBuilder()
                                        .trustManager(authority.toFile())
                                        .build(),
                                NOT_ADMITTED),
                        // Only a node that runs gives this code, so a node that is down does not
                        // pass.
                        new Stranger(
                                "a client without permission",
                                Sitting.clientTls(sitting.folder(), "nobody"),
                                Set.of(Code.PERMISSION_DENIED)));
        for (ClusterNode node : sitting.nodes()) {
            for (Stranger stranger : strangers) {
                Optional<String> fault = stranger.faultOf(node.rpcAddress());
                if (fault.isPresent()) {
                    return Optional.of("node %s %s".formatted(node.name(), fault.get()));
                }
            }
        }
        return Optional.empty();
    }
}
