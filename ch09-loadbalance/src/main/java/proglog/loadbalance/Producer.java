package proglog.loadbalance;

import io.grpc.Channel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.loadbalance.SenderLogic.Step;

/// Appends values without waiting for each response. Thread-safe.
///
/// The values that one thread sends get offsets in the order of its sends. The producer is
/// idempotent: after a failure it retries the batch with the same sequence number, and the cluster
/// discards the duplicate. A send fails only when [ProducerConfig#deliveryTimeout] has expired. The
/// time for which this process is paused does not count.
///
/// A send ends with one of these:
///
/// - its offset;
/// - [proglog.LogUnavailableException]: the log does not have the value;
/// - [proglog.OutcomeUnknownException]: the log may have the value. The send fails at once, as a
///   [proglog.ProducerForgottenException], when the cluster has evicted the producer;
/// - [IllegalArgumentException], [proglog.grpc.NotPermittedException] or
///   [proglog.CorruptLogException]: the cluster rejected its batch. Later batches are still sent;
/// - [proglog.grpc.LogReplacedException]: the cluster has another log now. All later sends fail,
///   too.
public final class Producer implements AutoCloseable {

    /// The largest value that a server accepts.
    private static final int MAX_VALUE_BYTES = 16 * 1024 * 1024;

    private final SendBuffer buffer;
    private final Thread sender;
    private volatile boolean isClosed; // only ever becomes true

    private Producer(SendBuffer buffer) {
        this.buffer = buffer;
        this.sender = Thread.ofVirtual().name("producer").unstarted(this::run);
    }

    /// Starts a producer for the log behind `channel`, with producer ids from `random`. The
    /// producer records its appends in `seen` and reports to `listener`.
    static Producer start(
            Channel channel,
            ProducerConfig config,
            RandomGenerator random,
            SeenOffsets seen,
            ClientListener listener) {
        Producer producer =
                new Producer(
                        new SendBuffer(
                                config,
                                // With an equal id, another's batch would pass for a retry.
                                () -> random.nextLong(1, Long.MAX_VALUE),
                                channel,
                                seen,
                                listener));
        producer.sender.start();
        return producer;
    }

    /// Appends `value`; the future completes with its offset. Blocks while the buffer is full. A
    /// thread that is interrupted meanwhile gets a [LogUnavailableException], and nothing is sent.
    ///
    /// One thread completes the futures and runs their callbacks, in the order of the sends. A
    /// callback may throw, and it may block, even on this producer; later callbacks then overtake
    /// it.
    public CompletableFuture<Long> send(Bytes value) {
        if (value.length() > MAX_VALUE_BYTES) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException(
                            "a value of %s bytes is over the limit of %s bytes"
                                    .formatted(value.length(), MAX_VALUE_BYTES)));
        }
        return send(PendingSend.of(value), Deadline.never());
    }

    /// Appends `values` atomically at consecutive offsets; the future completes with those offsets.
    /// Otherwise it behaves like [#send]. One future for many values costs less than one for each.
    ///
    /// There must be 1 to 100,000 values, of at most 16 MiB in total.
    public CompletableFuture<OffsetRange> sendAll(List<Bytes> values) {
        return sendAll(PendingSend.ofAll(values), Deadline.never());
    }

    /// Like [#sendAll], for a thread that only waits for the result. It waits for room in the
    /// buffer until `deadline` at the latest.
    CompletableFuture<OffsetRange> sendAwaited(List<Bytes> values, Deadline deadline) {
        return sendAll(PendingSend.awaited(values), deadline);
    }

    private CompletableFuture<OffsetRange> sendAll(
            PendingSend<OffsetRange> send, Deadline deadline) {
        List<Bytes> values = send.values();
        long bytes = values.stream().mapToLong(Bytes::length).sum();
        if (values.isEmpty()
                || values.size() > ProducerBatch.MAX_VALUES
                || bytes > MAX_VALUE_BYTES) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException(
                            "%s values of %s bytes, must be from 1 to %s of at most %s bytes together"
                                    .formatted(
                                            values.size(),
                                            bytes,
                                            ProducerBatch.MAX_VALUES,
                                            MAX_VALUE_BYTES)));
        }
        return send(send, deadline);
    }

    private <T> CompletableFuture<T> send(PendingSend<T> send, Deadline deadline) {
        buffer.add(send, deadline);
        return send.result();
    }

    /// Cancels the send with this `result`, if it waits alone in its batch. In that case returns
    /// the send's failure, which says whether it was ever sent.
    Optional<RuntimeException> withdraw(CompletableFuture<?> result) {
        return buffer.withdraw(result);
    }

    /// Waits until every earlier send has its result, and its callbacks have run. It waits five
    /// seconds at most for a callback that hangs, and within a callback it waits for no other
    /// callback.
    public void flush() {
        try {
            buffer.awaitResults();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while waiting for the log", interrupt);
        }
    }

    /// Rejects further sends, and waits as [#flush] does; so does every thread that closes the
    /// producer again. A thread that is interrupted meanwhile fails the sends that are left.
    @Override
    public void close() {
        isClosed = true;
        buffer.close();
        boolean isInterrupted = false;
        while (!hasAwaitedEnd()) {
            isInterrupted = true;
            sender.interrupt();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasAwaitedEnd() {
        try {
            buffer.awaitResults();
            sender.join();
            return true;
        } catch (InterruptedException interrupt) {
            return false;
        }
    }

    /// Whether the producer rejects new sends.
    boolean isClosed() {
        return isClosed;
    }

    /// Whether the producer is closed, and every send has its result.
    boolean hasEnded() {
        return !sender.isAlive() && buffer.hasAllResults();
    }

    // The sender thread.
    private void run() {
        RuntimeException end = new LogUnavailableException("the producer is closed");
        try {
            Step step = buffer.next();
            while (!(step instanceof Step.Stop)) {
                carryOut(step);
                step = buffer.next();
            }
        } catch (InterruptedException interrupt) {
            // close was interrupted
        } catch (RuntimeException failure) {
            end = new LogUnavailableException("the producer has failed: " + failure, failure);
        } finally {
            isClosed = true;
            buffer.abort(end);
        }
    }

    private void carryOut(Step step) {
        switch (step) {
            case Step.Connect(var connection) -> connection.open();
            case Step.Send(var connection, var batch) -> connection.stream().send(batch.toBatch());
            case Step.Finish(var connection) -> connection.stream().finish();
            case Step.Abandon(var connection, String reason) -> connection.abandon(reason);
            case Step.Fail(var batches, RuntimeException failure) -> buffer.fail(batches, failure);
            case Step.Stop() -> {}
        }
    }
}
