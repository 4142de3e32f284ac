package proglog.grpc;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;

/// Offsets that a log will report, queued in order until they are printed. One thread adds, another
/// prints.
final class PendingOffsets {

    private static final int AHEAD = 64 * 1024;

    private record Receipt(CompletableFuture<OffsetRange> offsets, long bytes) {}

    private final BlockingQueue<Receipt> waiting = new ArrayBlockingQueue<>(AHEAD);
    private final Receipt end = new Receipt(new CompletableFuture<>(), 0);
    private volatile boolean isOver; // written by the printing thread
    private long stored; // records; by the printing thread

    /// Adds the result of a send of `bytes` bytes; waits if too many are queued. Returns false once
    /// sending more is pointless.
    boolean add(CompletableFuture<OffsetRange> offsets, long bytes) throws InterruptedException {
        waiting.put(new Receipt(offsets, bytes));
        return !isOver;
    }

    /// Marks the end of the input.
    void end() throws InterruptedException {
        waiting.put(end);
    }

    /// Ends the queue with a failure.
    void fail(Exception reason) throws InterruptedException {
        waiting.put(new Receipt(CompletableFuture.failedFuture(reason), 0));
    }

    /// Prints offsets until the end of the queue. After a failure it still prints sends that are
    /// already complete, then throws the first failure, or an [OutcomeUnknownException] if any send
    /// had one.
    void printTo(OffsetPrinter printer, ProgressBar progress)
            throws IOException, InterruptedException {
        Optional<Exception> failure = Optional.empty();
        Receipt next = waiting.take();
        while (!next.equals(end)) {
            try {
                if (!next.offsets().isDone()) {
                    printer.flush();
                }
                OffsetRange offsets = next.offsets().get();
                printer.print(offsets);
                progress.add(offsets.size(), next.bytes());
                stored += isOver ? 0 : offsets.size();
            } catch (ExecutionException failed) {
                isOver = true;
                failure = Optional.of(worse(failure, failed));
            }
            if (waiting.isEmpty()) {
                printer.flush(); // the next line may not come for hours
            }
            next = isOver ? Optional.ofNullable(waiting.poll()).orElse(end) : waiting.take();
        }
        if (failure.isPresent()) {
            raise(failure.get());
        }
    }

    /// How many records were appended before the first that was not. For the printing thread.
    long stored() {
        return stored;
    }

    private static Exception worse(Optional<Exception> before, ExecutionException failed) {
        Exception failure = failed.getCause() instanceof Exception cause ? cause : failed;
        return failure instanceof OutcomeUnknownException ? failure : before.orElse(failure);
    }

    private static void raise(Exception failure) throws IOException {
        switch (failure) {
            case RuntimeException one -> throw one;
            case IOException one -> throw one;
            default -> throw new IllegalStateException(failure);
        }
    }
}
