package proglog.grpc;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import proglog.CommitLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.v1.ConsumeResponse;

/// Serves one `ConsumeStream`: sends the records of a cursor, on a virtual thread of its own.
///
/// The stream reads from the log only when flow control lets it send. So it buffers at most a few
/// batches, however slow the client is.
final class FollowStream {

    static final int MAX_BATCH_BYTES = 512 * 1024; // larger batches are no faster

    private final LogCursor cursor;
    private final int batchBytes; // 0: one record in each response
    private final ServerCallStreamObserver<ConsumeResponse> answers;
    private Optional<LogRecord> held = Optional.empty(); // the first record of the next batch

    private FollowStream(
            LogCursor cursor, int batchBytes, ServerCallStreamObserver<ConsumeResponse> answers) {
        this.cursor = cursor;
        this.batchBytes = batchBytes;
        this.answers = answers;
    }

    /// Sends the records of `cursor` until the call ends, then closes the cursor.
    ///
    /// @param batchBytes about how many bytes a response holds, unsigned; 0 for one record
    static void start(
            LogCursor cursor, int batchBytes, ServerCallStreamObserver<ConsumeResponse> answers) {
        int capped = (int) Math.min(Integer.toUnsignedLong(batchBytes), MAX_BATCH_BYTES);
        FollowStream stream = new FollowStream(cursor, capped, answers);
        Thread pump =
                Thread.ofVirtual().name("follow").unstarted(Context.current().wrap(stream::run));
        // Room for two batches: one is sent while the next is read.
        answers.setOnReadyThreshold(Math.max(32 * 1024, 2 * capped));
        answers.setOnReadyHandler(() -> LockSupport.unpark(pump));
        answers.setOnCancelHandler(pump::interrupt);
        answers.setOnCloseHandler(pump::interrupt); // closed by an interceptor, say when draining
        pump.start();
    }

    // This is the thread's entry point, so it handles every failure.
    private void run() {
        try (cursor) {
            pump();
        } catch (InterruptedException _) {
            // The call has ended.
        } catch (RuntimeException | Error failure) {
            FailureTranslation.end(answers, failure);
        }
    }

    private void pump() throws InterruptedException {
        while (true) {
            awaitClient();
            answers.onNext(batchBytes == 0 ? one(cursor.next()) : batch());
        }
    }

    private void awaitClient() throws InterruptedException {
        while (!answers.isReady()) {
            LockSupport.park(this);
            if (Thread.interrupted() || answers.isCancelled()) {
                throw new InterruptedException();
            }
        }
    }

    private static ConsumeResponse one(LogRecord record) {
        return ConsumeResponse.newBuilder().setRecord(Wire.record(record)).build();
    }

    /// Waits for one record, and adds those that are available at once and fit.
    private ConsumeResponse batch() throws InterruptedException {
        BatchesBuilder batches = new BatchesBuilder();
        batches.add(held.isPresent() ? held.get() : cursor.next());
        held = Optional.empty();
        while (held.isEmpty() && batches.bytes() < batchBytes && cursor.isReady()) {
            try {
                addOrHold(cursor.next(), batches);
            } catch (CommitLogException _) {
                break; // send the records before it; the next call fails the same way
            }
        }
        return batches.build();
    }

    /// A record that does not fit is held for the next response, where it is the first: a response
    /// exceeds the limit only when a single record does.
    private void addOrHold(LogRecord record, BatchesBuilder batches) {
        if (batches.bytes() + BatchesBuilder.bytes(record) <= batchBytes) {
            batches.add(record);
        } else {
            held = Optional.of(record);
        }
    }
}
