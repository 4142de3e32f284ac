package proglog.loadbalance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import proglog.Batch;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.Producers;

/// Values that are appended together, under one sequence number, and the sends that brought them.
/// Not thread-safe.
final class ProducerBatch {

    /// How many values a request may hold.
    static final int MAX_VALUES = 100_000;

    private final long number;
    private final long beganNanos;
    private final long expiresNanos;
    private final PackedValues values = new PackedValues();
    private final List<PendingSend.Result<?>> sends = new ArrayList<>();
    private ProducerSequence sequence;
    private boolean hasCallbacks;
    private long bytes;
    private boolean wasSent;
    private boolean isOutcomeUnknown;
    private boolean isUnrepeatable;

    /// @param number its place among all batches of the producer
    /// @param sequence the name by which the cluster recognises it when it is sent again
    /// @param beganNanos when it was made, by the producer's clock
    /// @param timeout after which it is given up
    ProducerBatch(long number, ProducerSequence sequence, long beganNanos, Duration timeout) {
        this.number = number;
        this.sequence = sequence;
        this.beganNanos = beganNanos;
        this.expiresNanos = beganNanos + timeout.toNanos();
    }

    /// Whether `send` may join. A batch that was sent never changes: its sequence number stands for
    /// these values.
    boolean hasRoom(PendingSend<?> send, int batchBytes) {
        return !wasSent
                && count() + send.values().size() <= MAX_VALUES
                && bytes + send.bytes() <= batchBytes;
    }

    /// Whether no more sends will join.
    boolean isFull(int batchBytes) {
        return wasSent || bytes >= batchBytes;
    }

    void add(PendingSend<?> send) {
        sends.add(send.result());
        send.values().forEach(values::add);
        hasCallbacks |= send.result().hasCallbacks();
        bytes += send.bytes();
    }

    /// Whether it has one send, and that has this `result`.
    @SuppressWarnings("ReferenceEquality") // a send is known by its future
    boolean hasOnly(CompletableFuture<?> result) {
        return sends.size() == 1 && sends.getFirst() == result;
    }

    /// How much memory it takes.
    long bytes() {
        return bytes;
    }

    /// How many values it holds.
    int count() {
        return values.size();
    }

    /// Whether its sends may run code of the caller when they complete.
    boolean hasCallbacks() {
        return hasCallbacks;
    }

    long number() {
        return number;
    }

    /// Gives it another sequence number; the cluster must not have stored it under the old one.
    void renumber(ProducerSequence other) {
        sequence = other;
    }

    /// The request's content. From here on the batch counts as sent.
    Batch toBatch() {
        wasSent = true;
        return new Batch(values.toList(), sequence);
    }

    Duration age(long now) {
        return Duration.ofNanos(now - beganNanos);
    }

    /// Whether its time is over, or it must not be sent again.
    boolean isExpired(long now) {
        return remainingNanos(now) <= 0 || isUnrepeatable();
    }

    /// The time left to deliver it.
    long remainingNanos(long now) {
        return expiresNanos - now;
    }

    /// The log may have it, although no response said so.
    void markOutcomeUnknown() {
        isOutcomeUnknown = true;
    }

    boolean isOutcomeUnknown() {
        return isOutcomeUnknown;
    }

    /// The process has paused, and the cluster may have evicted the producer meanwhile. It says so
    /// for a high sequence number only: with a low one it would store a retry again.
    void paused() {
        isUnrepeatable |= wasSent && sequence.sequence() <= Producers.BATCHES;
    }

    /// Whether sending it again might store it twice.
    boolean isUnrepeatable() {
        return isUnrepeatable && isOutcomeUnknown;
    }

    /// Completes all sends: the log has the batch from `firstOffset` on.
    CallbackRunner.Job completion(long firstOffset) {
        long[] offsets = new long[sends.size()];
        long offset = firstOffset;
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = offset;
            offset += sends.get(i).count();
        }
        return new CallbackRunner.Job(sends.size(), step -> sends.get(step).stored(offsets[step]));
    }

    /// Fails all sends with `failure`, a result of [#failure].
    CallbackRunner.Job completion(RuntimeException failure) {
        return new CallbackRunner.Job(
                sends.size(), step -> sends.get(step).completeExceptionally(failure));
    }

    /// What its sends fail with, when it was rejected or has expired for `reason`.
    ///
    /// "Unavailable" would promise that the log does not have it. A rejection of the values holds
    /// for the earlier tries, too.
    RuntimeException failure(RuntimeException reason) {
        return isOutcomeUnknown && reason instanceof LogUnavailableException
                ? new OutcomeUnknownException(
                        "an earlier attempt may be in the log, and the retry failed: "
                                + reason.getMessage(),
                        reason)
                : reason;
    }
}
