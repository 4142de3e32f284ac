package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import proglog.consensus.ClusterNode;

/// Loses the messages that a node's Raft sends to some other nodes. The node's launcher names those
/// nodes on the standard input. Thread-safe.
final class CutLinks implements ClientInterceptor {

    private volatile List<String> unreachable = List.of(); // Raft addresses

    /// The line after which exactly `nodes` are unreachable.
    static byte[] line(List<ClusterNode> nodes) {
        return nodes.stream()
                .map(ClusterNode::raftAddress)
                .collect(Collectors.joining(" ", "", "\n"))
                .getBytes(UTF_8);
    }

    /// Obeys each [#line] of `input`, and returns at its end.
    void follow(InputStream input) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(input, UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            unreachable = List.of(line.split(" "));
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return unreachable.contains(next.authority())
                ? new LostCall<>()
                : next.newCall(method, options);
    }

    private static final class LostCall<Q, A> extends ClientCall<Q, A> {

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            listener.onClose(Status.UNAVAILABLE.withDescription("the link is cut"), new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }
}
