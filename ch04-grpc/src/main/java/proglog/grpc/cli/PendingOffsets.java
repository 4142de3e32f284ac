package proglog.grpc.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.grpc.cli.LogConnection.Appended;

/// Offsets that a log will report, queued in order until they are printed. One thread adds, another
/// prints.
final class PendingOffsets {

    private static final int AHEAD = 64 * 1024;
    private static final long CHECK_MILLIS = 250;

    private record Receipt(CompletableFuture<Appended> offsets, long bytes) {}

    private final BlockingQueue<Receipt> waiting = new ArrayBlockingQueue<>(AHEAD);
    private final Receipt end = new Receipt(new CompletableFuture<>(), 0);
    private boolean isOver; // a send has failed; guarded by this
    private boolean isSending; // guarded by this
    private long stored; // records; by the printing thread, as the next
    private long storedLater;

    /// Sends `lines` and adds their results. Returns false, and sends nothing, once an earlier send
    /// has failed. Whatever is sent, [#printTo] waits for its result.
    boolean send(List<Bytes> lines, LogConnection.Sender sender) throws InterruptedException {
        if (!beginSend()) {
            return false;
        }
        try {
            long bytes = lines.stream().mapToLong(line -> line.length() + 1L).sum();
            for (CompletableFuture<Appended> request : sender.append(lines)) {
                add(request, bytes);
                bytes = 0; // the first request counts for all
            }
        } finally {
            if (endSend()) {
                end();
            }
        }
        return !hasFailed();
    }

    private synchronized boolean beginSend() {
        isSending = !isOver;
        return isSending;
    }

    // Returns whether the printing thread has stopped meanwhile, and so waits for the end mark.
    private synchronized boolean endSend() {
        isSending = false;
        return isOver;
    }

    // Returns whether a send is under way, whose thread will mark the end.
    private synchronized boolean stop() {
        isOver = true;
        return isSending;
    }

    /// Whether the printing thread has met a failure.
    synchronized boolean hasFailed() {
        return isOver;
    }

    /// Adds the result of a send of `bytes` bytes; waits if too many are queued. Returns false once
    /// sending more is pointless.
    boolean add(CompletableFuture<Appended> offsets, long bytes) throws InterruptedException {
        waiting.put(new Receipt(offsets, bytes));
        return !hasFailed();
    }

    /// Marks the end of the input.
    void end() throws InterruptedException {
        waiting.put(end);
    }

    /// Ends the queue with a failure.
    void fail(Exception reason) throws InterruptedException {
        waiting.put(new Receipt(CompletableFuture.failedFuture(reason), 0));
    }

    /// Prints offsets until the end of the queue. After a failure it still prints all that was
    /// sent, then throws the first failure, or an [OutcomeUnknownException] if any send had one.
    void printTo(OffsetPrinter printer, ProgressBar progress)
            throws IOException, InterruptedException {
        Optional<Exception> failure = Optional.empty();
        boolean awaitsEnd = true;
        Receipt next = take();
        while (!next.equals(end)) {
            try {
                if (!next.offsets().isDone()) {
                    printer.flush();
                    WaitNotice.waitFor("an acknowledgement");
                }
                Appended appended = next.offsets().get();
                WaitNotice.end();
                OffsetRange offsets = appended.offsets();
                printer.print(appended.partition(), offsets);
                progress.add(offsets.size(), next.bytes());
                stored += failure.isEmpty() ? Math.max(1, offsets.size()) : 0; // or a blank line
                storedLater += failure.isEmpty() ? 0 : offsets.size();
            } catch (ExecutionException failed) {
                awaitsEnd = failure.isEmpty() ? stop() : awaitsEnd;
                failure = Optional.of(worse(failure, failed));
            }
            if (waiting.isEmpty()) {
                printer.flush(); // the next line may not come for hours
            }
            next = awaitsEnd ? take() : Optional.ofNullable(waiting.poll()).orElse(end);
        }
        if (failure.isPresent()) {
            raise(failure.get());
        }
    }

    // The sending thread waits either for its input or, in a send, for the server.
    private Receipt take() throws InterruptedException {
        Receipt next = waiting.poll(CHECK_MILLIS, TimeUnit.MILLISECONDS);
        while (next == null) {
            if (isSending()) {
                WaitNotice.waitFor("the server to accept records");
            } else {
                WaitNotice.end();
            }
            next = waiting.poll(CHECK_MILLIS, TimeUnit.MILLISECONDS);
        }
        return next;
    }

    private synchronized boolean isSending() {
        return isSending;
    }

    /// How many records were appended before the first that was not. For the printing thread.
    long stored() {
        return stored;
    }

    /// How many records were appended after that one, because they were under way.
    long storedLater() {
        return storedLater;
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
