package proglog.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import proglog.Batch;
import proglog.LogUnavailableException;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// The client's end of a `ProduceStream`: it sends batches without waiting for their responses.
///
/// Batches are answered in the order in which they were sent. An answered batch is stored; the
/// failure that ends the stream says whether others may be. Thread-safe, but one thread at a time
/// sends, finishes or abandons the stream.
public final class BatchStream {

    /// How many responses the server may send before the first is handled.
    private static final int PREFETCHED_ANSWERS = 64;

    private final CallProgressTracer progress = new CallProgressTracer();
    private final ClientCall<ProduceRequest, ProduceResponse> call;

    /// What a stream tells its user: one event at a time, on the channel's threads, which must not
    /// be blocked.
    public interface Listener {

        /// [BatchStream#isReady] has become true.
        void ready();

        /// The oldest unanswered batch is stored, from `firstOffset` on.
        void answered(long firstOffset);

        /// The last event: the unanswered batches have failed.
        ///
        /// With a [proglog.OutcomeUnknownException], some of them may be stored. With any other
        /// failure, none is: with a [LogUnavailableException] the log is unavailable; with a
        /// [NotPermittedException], [IllegalArgumentException] or [proglog.CorruptLogException] it
        /// rejected the first of them.
        void ended(RuntimeException failure);
    }

    private BatchStream(Channel channel) {
        this.call =
                channel.newCall(
                        LogGrpc.getProduceStreamMethod(),
                        CallOptions.DEFAULT.withStreamTracerFactory(progress));
    }

    /// Opens a stream to the log at the other end of `channel`. `listener` may get events before
    /// this returns.
    public static BatchStream start(Channel channel, Listener listener) {
        BatchStream stream = new BatchStream(channel);
        stream.call.start(stream.new Responses(listener), new Metadata());
        stream.call.request(PREFETCHED_ANSWERS);
        return stream;
    }

    /// Whether the connection takes a batch now. A batch that is sent before waits in memory.
    public boolean isReady() {
        return call.isReady();
    }

    /// Sends `batch`.
    public void send(Batch batch) {
        call.sendMessage(Wire.request(batch));
    }

    /// No batch follows: the stream ends when all are answered.
    public void finish() {
        call.halfClose();
    }

    /// Cancels the stream, with `reason` in the failure that ends it.
    public void abandon(String reason) {
        call.cancel(reason, null);
    }

    /// Not thread-safe.
    private final class Responses extends ClientCall.Listener<ProduceResponse> {

        private final Listener listener;

        Responses(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void onReady() {
            listener.ready();
        }

        @Override
        public void onMessage(ProduceResponse answer) {
            call.request(1);
            listener.answered(answer.getOffset());
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            listener.ended(
                    status.isOk()
                            ? new LogUnavailableException("the server has ended the stream")
                            : Failures.ofAppend(
                                    new StatusRuntimeException(status, trailers), progress));
        }
    }
}
