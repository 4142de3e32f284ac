package proglog.consensus;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.Consistency;
import proglog.Deadline;
import proglog.HighWaterMark;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.background.BackgroundThread;

/// Finds out whether this node stalls: another node has had records for some seconds that this one
/// does not get, whatever the reason is. Thread-safe.
///
/// It asks the others only while readers are at the end of this node's log. Where no node advances,
/// as in a cluster without a leader, none stalls.
final class Standstill {

    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final long PAST_END = Long.MAX_VALUE - 1;

    private final HighWaterMark mark;
    private final Supplier<List<CommitLog>> others;
    private final Duration period;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile Look last; // written by the thread that asks

    /// What the other nodes said.
    ///
    /// @param ours the next offset of this node
    /// @param theirs the highest next offset of another one
    /// @param isConfirmed whether the look before has found this node behind at `ours`, too
    /// @param next the time for the next look
    private record Look(long ours, long theirs, boolean isConfirmed, Deadline next) {}

    /// @param mark how far this node can be read
    /// @param others the logs of the other voters
    Standstill(HighWaterMark mark, Supplier<List<CommitLog>> others) {
        this(mark, others, PERIOD);
    }

    Standstill(HighWaterMark mark, Supplier<List<CommitLog>> others, Duration period) {
        this.mark = mark;
        this.others = others;
        this.period = period;
        this.last = new Look(0, 0, false, Deadline.after(Duration.ZERO));
    }

    /// `log`, the records of this node, for clients that can go elsewhere. While this node stands
    /// still it serves the records that it has, and is unavailable for those that only others have.
    CommitLog guard(CommitLog log) {
        return new AdvancingLog(log, this);
    }

    /// Waits until this node can read `offset`. Fails when it stalls before it.
    void awaitReadable(long offset) throws InterruptedException {
        while (offset >= mark.next() && !mark.isClosed()) {
            try {
                mark.awaitReadable(offset, Deadline.after(period.dividedBy(2)));
            } catch (LogUnavailableException _) {
                requireNotMissing(offset);
            }
        }
    }

    /// Fails with [LogUnavailableException] if this node stalls, and another has `offset`.
    void requireNotMissing(long offset) {
        long ours = mark.next();
        if (offset < ours) {
            return;
        }
        Look look = last;
        if (look.next().hasPassed() && isAsking.compareAndSet(false, true)) {
            BackgroundThread.once("standstill", this::look);
        }
        if (look.isConfirmed() && look.ours() == ours && offset < look.theirs()) {
            throw new LogUnavailableException(
                    ("this node is stalled at offset %s, and another node is at %s: read from"
                                    + " that node")
                            .formatted(ours, look.theirs()));
        }
    }

    private void look() {
        try {
            long theirs = others.get().stream().mapToLong(this::next).max().orElse(0);
            long ours = mark.next();
            boolean wasBehind = last.ours() == ours && last.theirs() > ours;
            last = new Look(ours, theirs, wasBehind, Deadline.after(period));
        } finally {
            isAsking.set(false);
        }
    }

    // A read, because `offsets` takes no deadline.
    private long next(CommitLog other) {
        try {
            return other.read(PAST_END, Consistency.LOCAL, Deadline.after(PERIOD)).offset() + 1;
        } catch (OffsetOutOfRangeException outside) {
            return outside.range().next();
        } catch (CommitLogException _) {
            return 0;
        }
    }
}
