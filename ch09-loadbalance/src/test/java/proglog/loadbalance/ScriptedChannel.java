package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import proglog.Background;

/// A channel that reaches no server: a test reads its requests and responds. For many threads.
final class ScriptedChannel extends ManagedChannel {
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final Queue<Object> script = new ConcurrentLinkedQueue<>();

    /// A message that the thread `sender` has sent.
    record Request(Object message, Thread sender, Exchange<?, ?> call) {}

    /// The next requests get these `responses` at once, one each: a message or a status. After them
    /// a unary call is rejected, and a stream is silent.
    void willRespond(Object... responses) {
        script.addAll(List.of(responses));
    }

    /// Waits for the next request.
    Request take() {
        Background.until(() -> !requests.isEmpty());
        return requests.remove();
    }

    /// The number of requests that were not taken.
    int untaken() {
        return requests.size();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return new Exchange<>(method.getType() == MethodDescriptor.MethodType.UNARY, options);
    }

    @Override
    public String authority() {
        return "nowhere";
    }

    @Override
    public ManagedChannel shutdown() {
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        return this;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }

    /// One call.
    final class Exchange<Q, A> extends ClientCall<Q, A> {
        final CallOptions options;
        final Metadata headers = new Metadata();
        volatile boolean isCancelled;
        volatile boolean isHalfClosed;
        volatile boolean isListening;
        private final boolean isUnary;
        private volatile Listener<A> listener = new Listener<>() {};

        Exchange(boolean isUnary, CallOptions options) {
            this.isUnary = isUnary;
            this.options = options;
        }

        @SuppressWarnings("unchecked")
        void respond(Object response) {
            if (response instanceof Status status) {
                listener.onClose(status, new Metadata());
                return;
            }
            listener.onMessage((A) response);
            if (isUnary) {
                listener.onClose(Status.OK, new Metadata());
            }
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            this.listener = listener;
            this.headers.merge(headers);
        }

        @Override
        public void sendMessage(Q message) {
            var info = ClientStreamTracer.StreamInfo.newBuilder().build();
            options.getStreamTracerFactories()
                    .forEach(one -> one.newClientStreamTracer(info, headers).outboundMessage(0));
            Object response = script.poll();
            requests.add(new Request(message, Thread.currentThread(), this));
            if (response != null) {
                respond(response);
            } else if (isUnary) {
                respond(Status.INVALID_ARGUMENT);
            }
        }

        @Override
        public void request(int count) {
            isListening = true;
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            isCancelled = true;
        }

        @Override
        public void halfClose() {
            isHalfClosed = true;
        }
    }
}
