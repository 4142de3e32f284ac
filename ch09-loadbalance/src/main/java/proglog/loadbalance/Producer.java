package proglog.loadbalance;

import io.grpc.Channel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.loadbalance.SenderLogic.Step;

/// Appends values without waiting for each answer. For many threads.
///
/// The values that one thread sends get offsets in the order of its sends. Each value is stored
/// once: after a failure the producer sends the same batch with the same sequence number, and the
/// cluster recognises a repetition. A send fails only when [ProducerConfig#deliveryTimeout] is
/// over.
///
/// A send ends with one of these:
///
/// - its offset;
/// - [proglog.LogUnavailableException]: the log does not have the value;
/// - [proglog.OutcomeUnknownException]: the log may have it. It comes at once, as a
///   [proglog.ProducerForgottenException], when the cluster has forgotten the producer;
/// - [IllegalArgumentException], [proglog.grpc.NotPermittedException] or
///   [proglog.CorruptLogException]: the cluster refused its batch. Later batches go on.
public final class Producer implements AutoCloseable {

    /// The largest value that a server takes.
    private static final int MAX_VALUE_BYTES = 16 * 1024 * 1024;

    private final SendBuffer buffer;
    private final Thread sender;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private Producer(SendBuffer buffer) {
        this.buffer = buffer;
        this.sender = Thread.ofVirtual().name("producer").unstarted(this::run);
    }

    /// A producer to the log at the other end of `channel`, with producer ids from `random`, which
    /// adds what it has appended to `seen` and tells `listener`.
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
    /// Threads of the producer complete the future: a callback must not block.
    public CompletableFuture<Long> send(Bytes value) {
        if (value.length() > MAX_VALUE_BYTES) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException(
                            "a value of %s bytes is over the limit of %s bytes"
                                    .formatted(value.length(), MAX_VALUE_BYTES)));
        }
        return send(PendingSend.of(value), Deadline.never());
    }

    /// Appends `values` together, all or none, at consecutive offsets; the future completes with
    /// these. Otherwise as [#send]. One future for many values costs less than one for each.
    ///
    /// At least one value, at most 100,000 and 16 MiB together.
    public CompletableFuture<OffsetRange> sendAll(List<Bytes> values) {
        return sendAll(values, Deadline.never());
    }

    /// The same, but waits for room in the buffer until `deadline` at the latest.
    CompletableFuture<OffsetRange> sendAll(List<Bytes> values, Deadline deadline) {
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
        return send(PendingSend.ofAll(values), deadline);
    }

    private <T> CompletableFuture<T> send(PendingSend<T> send, Deadline deadline) {
        buffer.add(send, deadline);
        return send.result();
    }

    /// Gives up the send with this `result`, if it waits alone in its batch. Returns whether it
    /// did: then the send has failed.
    boolean withdraw(CompletableFuture<?> result) {
        return buffer.withdraw(result);
    }

    /// Waits until every earlier send has its result.
    public void flush() {
        buffer.flush();
    }

    /// Waits for the results of all sends, and takes no more. Closing again does nothing. A thread
    /// that is interrupted meanwhile fails the sends that are left.
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            buffer.close();
            boolean isInterrupted = false;
            while (sender.isAlive() && !Thread.currentThread().equals(sender)) {
                try {
                    sender.join();
                } catch (InterruptedException interrupt) {
                    isInterrupted = true;
                    sender.interrupt();
                }
            }
            try {
                buffer.awaitResults(); // callbacks may still run on other threads
            } catch (InterruptedException interrupt) {
                isInterrupted = true;
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    boolean isClosed() {
        return isClosed.get();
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
            end = failure;
        } finally {
            buffer.abort(end);
        }
    }

    private void carryOut(Step step) {
        switch (step) {
            case Step.Connect(var connection) -> connection.open();
            case Step.Send(var connection, var batch) -> connection.stream().send(batch.toBatch());
            case Step.Finish(var connection) -> connection.stream().finish();
            case Step.Abandon(var connection, String reason) -> connection.stream().abandon(reason);
            case Step.Fail(var batches, RuntimeException failure) -> buffer.fail(batches, failure);
            case Step.Stop() -> {}
        }
    }
}
