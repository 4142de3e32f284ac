package proglog.grpc.cli;

import io.grpc.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.Batch;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.grpc.BatchStream;

/// Sends each value as a request of its own on one [BatchStream], so that a rejection names its
/// value. After a failure it sends nothing more. For one thread that sends.
final class StreamSender implements LogConnection.Sender {

    // With a longer one, gRPC would end the stream without saying why.
    private static final int MAX_VALUE_BYTES = 16 * 1024 * 1024;

    private final Answers answers = new Answers();
    private final BatchStream stream;

    StreamSender(Channel channel) {
        this.stream = BatchStream.start(channel, answers);
    }

    @Override
    public List<CompletableFuture<OffsetRange>> send(List<Bytes> values)
            throws InterruptedException {
        List<CompletableFuture<OffsetRange>> results = new ArrayList<>();
        for (Bytes value : values) {
            if (value.length() > MAX_VALUE_BYTES) {
                answers.refuseLater(
                        new IllegalArgumentException(
                                "a value of %s bytes is over the limit of %s bytes"
                                        .formatted(value.length(), MAX_VALUE_BYTES)));
            }
            results.add(answers.expect(stream));
            if (!results.getLast().isDone()) {
                stream.send(Batch.of(value));
            }
        }
        return results;
    }

    @Override
    public void finish() {
        stream.finish();
    }

    /// The futures of the requests in flight. Thread-safe.
    private static final class Answers implements BatchStream.Listener {

        private final Deque<CompletableFuture<OffsetRange>> expected = new ArrayDeque<>();
        private Optional<RuntimeException> failure = Optional.empty(); // guarded by this, as above

        /// Waits until `stream` takes a request, and returns its future: a failed one if it never
        /// will.
        synchronized CompletableFuture<OffsetRange> expect(BatchStream stream)
                throws InterruptedException {
            while (failure.isEmpty() && !stream.isReady()) {
                wait();
            }
            if (failure.isPresent()) {
                return CompletableFuture.failedFuture(failure.get());
            }
            expected.add(new CompletableFuture<>());
            return expected.getLast();
        }

        /// Fails the requests that were not sent yet.
        synchronized void refuseLater(RuntimeException reason) {
            failure = Optional.of(failure.orElse(reason));
            notifyAll();
        }

        @Override
        public synchronized void ready() {
            notifyAll();
        }

        @Override
        public synchronized void answered(long offset) {
            expected.remove().complete(new OffsetRange(offset, offset + 1));
        }

        @Override
        public synchronized void ended(RuntimeException reason) {
            expected.forEach(request -> request.completeExceptionally(reason));
            refuseLater(reason);
        }
    }
}
