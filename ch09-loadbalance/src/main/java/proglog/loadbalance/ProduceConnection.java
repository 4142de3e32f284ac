package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import proglog.grpc.BatchStream;

/// The producer's use of one [BatchStream] to the leader: tells the [SendBuffer] its events, and
/// which stream they are of. The sender thread opens it and uses the stream, and while that waits a
/// caller may send; any thread may ask whether it is ready.
final class ProduceConnection implements BatchStream.Listener {

    private final Channel channel;
    private final SendBuffer buffer;
    private volatile Optional<BatchStream> stream = Optional.empty(); // set once, by open

    ProduceConnection(Channel channel, SendBuffer buffer) {
        this.channel = channel;
        this.buffer = buffer;
    }

    void open() {
        stream =
                Optional.of(
                        BatchStream.start(
                                ClientInterceptors.intercept(channel, new Direct()), this));
    }

    /// Whether it is open and would send a batch at once.
    boolean isReady() {
        return stream.filter(BatchStream::isReady).isPresent();
    }

    /// Cancels the stream, if it was opened.
    void abandon(String reason) {
        stream.ifPresent(open -> open.abandon(reason));
    }

    /// The stream; it must be open.
    BatchStream stream() {
        return stream.orElseThrow();
    }

    @Override
    public void ready() {
        buffer.ready();
    }

    @Override
    public void answered(long firstOffset) {
        buffer.answered(this, firstOffset);
    }

    @Override
    public void ended(RuntimeException failure) {
        buffer.ended(this, failure);
    }

    /// Handles the events on the thread that reads them. They run no code of the caller and do not
    /// wait, so a response changes threads only once: to the [CallbackRunner].
    private record Direct() implements ClientInterceptor {

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withExecutor(Runnable::run));
        }
    }
}
