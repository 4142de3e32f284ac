package proglog.loadbalance;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;
import proglog.ProducerSequence;
import proglog.grpc.RemoteLog;

/// The log of a cluster. Each call may go to another server. Thread-safe.
///
/// Failed calls are retried. This is safe for appends, too: a batch without a sequence number gets
/// one. A busy client's appends share a [Producer]. Reads see what this client has seen before,
/// also on a follower that is behind.
final class RetryingLog implements CommitLog {

    private final RemoteLog log;
    private final Attempts attempts;
    private final Sequences sequences;
    private final SeenOffsets seen;
    private final SharedProducer shared;

    /// @param log makes one attempt of each call
    /// @param producers starts a producer, which the caller closes
    RetryingLog(
            RemoteLog log,
            Attempts attempts,
            Sequences sequences,
            SeenOffsets seen,
            Supplier<Producer> producers,
            LongSupplier nanoTime) {
        this.log = log;
        this.attempts = attempts;
        this.sequences = sequences;
        this.seen = seen;
        this.shared = new SharedProducer(this::appendAlone, producers, nanoTime);
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        if (!batch.sequence().isNone()) {
            return send(batch, deadline, new AtomicBoolean());
        }
        requireTime(deadline);
        attempts.requireOpen();
        return shared.append(batch, deadline);
    }

    private OffsetRange appendAlone(Batch batch, Deadline deadline) {
        AtomicBoolean isOutcomeUnknown = new AtomicBoolean();
        try {
            return appendNumbered(batch, deadline, isOutcomeUnknown);
        } catch (ProducerForgottenException forgotten) {
            if (isOutcomeUnknown.get()) {
                throw forgotten;
            }
            return appendNumbered(batch, deadline, isOutcomeUnknown); // with a new producer id
        }
    }

    private OffsetRange appendNumbered(
            Batch batch, Deadline deadline, AtomicBoolean isOutcomeUnknown) {
        ProducerSequence sequence = sequences.take(deadline);
        try {
            return send(new Batch(batch.values(), sequence), deadline, isOutcomeUnknown);
        } catch (ProducerForgottenException forgotten) {
            sequences.forgotten(sequence);
            throw forgotten;
        } finally {
            sequences.done(sequence);
        }
    }

    private OffsetRange send(Batch batch, Deadline deadline, AtomicBoolean isOutcomeUnknown) {
        OffsetRange offsets =
                attempts.make(deadline, until -> tryAppend(batch, until, isOutcomeUnknown));
        seen.add(offsets.next());
        return offsets;
    }

    private OffsetRange tryAppend(Batch batch, Deadline until, AtomicBoolean isOutcomeUnknown) {
        try {
            return log.append(batch, until);
        } catch (OutcomeUnknownException unknown) {
            isOutcomeUnknown.compareAndSet(false, !(unknown instanceof ProducerForgottenException));
            throw unknown;
        }
    }

    private static void requireTime(Deadline deadline) {
        if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
            throw new LogUnavailableException("the deadline passed before the append began");
        }
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        long seenBefore = seen.readableEnd();
        boolean isSeen = consistency instanceof Consistency.Local && offset < seen.next();
        Consistency fresh = isSeen ? Consistency.atLeast(offset) : consistency;
        try {
            // A read past the end asks for the offsets. A follower would wake, and ask the leader.
            Detour detour = new Detour(offset == NamedLog.PAST_END);
            LogRecord record =
                    onAnyServer(detour, deadline, until -> log.read(offset, fresh, until));
            seen.add(offset + 1);
            return record;
        } catch (OffsetOutOfRangeException outside) {
            throw new OffsetOutOfRangeException(offset, withSeen(outside.range(), seenBefore));
        }
    }

    @Override
    public OffsetRange offsets() {
        long seenBefore = seen.next();
        OffsetRange found = offsetsOfAnyServer();
        if (found.next() >= seenBefore) {
            return found;
        }
        try { // only a server that is not behind knows which of the seen records are committed
            var unused =
                    read(NamedLog.PAST_END, Consistency.atLeast(seenBefore - 1), Deadline.never());
            return found;
        } catch (OffsetOutOfRangeException pastEnd) {
            return pastEnd.range();
        }
    }

    private OffsetRange offsetsOfAnyServer() {
        long seenBefore = seen.readableEnd();
        return withSeen(
                onAnyServer(new Detour(), Deadline.never(), until -> log.offsets()), seenBefore);
    }

    // What other threads saw during the call is left out: it may be a part of a later batch.
    private OffsetRange withSeen(OffsetRange found, long seenBefore) {
        seen.add(found.next());
        return new OffsetRange(found.first(), Math.max(found.next(), seenBefore));
    }

    /// The response of a server that has the readable records which this client has seen.
    @Override
    public long offsetAt(Instant time) {
        long seenBefore = seen.readableEnd();
        return onAnyServer(new Detour(), Deadline.never(), until -> log.offsetAt(time, seenBefore));
    }

    // Each attempt goes to a server that has not failed yet. Corruption on all servers is final.
    private <T> T onAnyServer(Detour detour, Deadline deadline, Function<Deadline, T> read) {
        return attempts.make(
                deadline,
                until -> {
                    detour.avoidServerOf(detour);
                    try {
                        return detour.call(() -> read.apply(until));
                    } catch (CorruptLogException damage) {
                        throw detour.hasOthers()
                                ? new LogUnavailableException(
                                        String.valueOf(damage.getMessage()), damage)
                                : damage;
                    }
                });
    }

    @Override
    public LogCursor follow(long offset) {
        OffsetRange there = offsetsOfAnyServer();
        if (offset < there.first()) {
            throw new OffsetOutOfRangeException(offset, there);
        }
        return new ResumingCursor(new ConsumerStreams(log)::open, attempts, offset);
    }

    /// Closes the shared producer. A later append starts another.
    void release() {
        shared.release();
    }

    @Override
    public void close() {
        attempts.close();
        log.close();
    }
}
