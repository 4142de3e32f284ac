package proglog.consensus.jraft.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.util.concurrent.atomic.AtomicInteger;

/// Watches the [ControlBatch] messages that a node sends. Thread-safe.
public final class SentBatches implements ClientInterceptor {

    private final AtomicInteger mostMerged = new AtomicInteger();

    /// The number of items in the largest batch so far.
    public int mostMerged() {
        return mostMerged.get();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void sendMessage(Q message) {
                if (message instanceof ControlBatch batch) {
                    mostMerged.accumulateAndGet(batch.items().size(), Math::max);
                }
                super.sendMessage(message);
            }
        };
    }
}
