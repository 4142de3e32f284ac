package proglog.course.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Queue;

/// A clock that stops while an append waits in a blocking stub. On a busy machine a call takes as
/// long as a pause, and must not pass for one. For many threads.
final class PauseClock implements ClientInterceptor {

    /// The name of the thread in which a check calls the reader's client.
    static final String APPENDER = "append";

    private long skipped;
    private long stoppedAt;
    private boolean isStopped;

    synchronized long nanos() {
        return isStopped ? stoppedAt : System.nanoTime() - skipped;
    }

    private synchronized void setStopped(boolean stops) {
        stoppedAt = nanos();
        skipped = System.nanoTime() - stoppedAt;
        isStopped = stops;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        // A blocking stub brings an executor, which is a queue that its caller runs.
        if (!(options.getExecutor() instanceof Queue)
                || !Thread.currentThread().getName().equals(APPENDER)) {
            return next.newCall(method, options);
        }
        setStopped(true);
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(restarting(listener), headers);
            }
        };
    }

    private <A> ClientCall.Listener<A> restarting(ClientCall.Listener<A> listener) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                setStopped(false);
                super.onClose(status, trailers);
            }
        };
    }
}
