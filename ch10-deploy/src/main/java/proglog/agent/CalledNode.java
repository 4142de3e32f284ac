package proglog.agent;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.MethodDescriptor;
import java.net.InetSocketAddress;
import java.util.Optional;
import proglog.HostPort;

/// A channel for one call, which tells the node that the call has gone to. Not thread-safe.
final class CalledNode extends Channel {

    private final Channel channel;
    private Optional<ClientCall<?, ?>> call = Optional.empty();

    CalledNode(Channel channel) {
        this.channel = channel;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        ClientCall<Q, A> made = channel.newCall(method, options);
        call = Optional.of(made);
        return made;
    }

    @Override
    public String authority() {
        return channel.authority();
    }

    /// The node's address; the channel's own name if the call has reached no node.
    String address() {
        return call.map(made -> made.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                                .orElse(null)
                        instanceof InetSocketAddress node
                ? new HostPort(node.getHostString(), node.getPort()).toString()
                : authority();
    }
}
