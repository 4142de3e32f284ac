package proglog.torture;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Makes a call take its responses slowly, so that the server has to wait between them, and gives
/// it a deadline. For blocking calls of one thread only.
record SlowLink(Random random, int maxPauseMillis, Duration timeout) implements ClientInterceptor {

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        CallOptions bounded = options.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return new SimpleForwardingClientCall<>(next.newCall(method, bounded)) {
            @Override
            public void request(int messages) {
                LockSupport.parkNanos(Duration.ofMillis(random.nextInt(maxPauseMillis)).toNanos());
                super.request(messages);
            }
        };
    }
}
