package proglog.torture;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Makes a call take its responses slowly, so that the server has to wait between them. As on a
/// slow network, the time follows the bytes and not the number of responses. For blocking calls of
/// one thread only.
///
/// @param maxPause the longest pause after [#PIECE_BYTES]
/// @param received counts the responses
record SlowLink(Random random, Duration maxPause, AtomicLong received)
        implements ClientInterceptor {

    /// The size of a backup's large responses.
    static final int PIECE_BYTES = 256 * 1024;

    /// The time that a response of `bytes` takes.
    Duration pause(int bytes) {
        return Duration.ofNanos(random.nextLong(maxPause.toNanos()))
                .multipliedBy(bytes)
                .dividedBy(PIECE_BYTES);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {

        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> responses, Metadata headers) {
                super.start(slowed(responses), headers);
            }
        };
    }

    private <A> ClientCall.Listener<A> slowed(ClientCall.Listener<A> responses) {
        return new SimpleForwardingClientCallListener<>(responses) {
            @Override
            public void onMessage(A response) {
                LockSupport.parkNanos(
                        pause(((MessageLite) response).getSerializedSize()).toNanos());
                received.incrementAndGet();
                super.onMessage(response);
            }
        };
    }
}
