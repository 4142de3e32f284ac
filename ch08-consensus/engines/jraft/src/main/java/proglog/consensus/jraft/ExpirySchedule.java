package proglog.consensus.jraft;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.consensus.jraft.threads.SharedTimer;

/// Runs the checks of [Expiry] while a member is awake, and keeps the member awake until a check
/// has left no work. Thread-safe.
final class ExpirySchedule {

    private final RaftLog log;
    private final Optional<Quiescence> quiescence; // empty if the member is always awake
    private final AtomicLong causes = new AtomicLong(); // for another check
    private volatile long settledCauses; // at the beginning of the last check, if it left no work
    private volatile long settledNext; // the index of the next entry at that check

    ExpirySchedule(RaftLog log, Optional<Quiescence> quiescence) {
        this.log = log;
        this.quiescence = quiescence;
        quiescence.ifPresent(member -> member.require(() -> !keepsAwake()));
    }

    /// Runs `check` periodically, until the result is run.
    Runnable start(Duration period, Runnable check) {
        Supplier<Runnable> timer =
                () -> {
                    causes.incrementAndGet();
                    return SharedTimer.every(period, GroupThreads.RETENTION, check);
                };
        return quiescence.map(member -> member.whileAwake(timer)).orElseGet(timer);
    }

    void requestCheck() {
        causes.incrementAndGet();
        quiescence.ifPresent(Quiescence::wake);
    }

    /// Returns the causes that this check sees.
    long beginCheck() {
        long seenCauses = causes.get();
        settledCauses = -1;
        return seenCauses;
    }

    /// Notes that a check of the entries below `nextIndex` has left no work.
    void settle(long seenCauses, long nextIndex) {
        settledNext = nextIndex;
        settledCauses = seenCauses;
    }

    // The check of new entries may be late, because all groups share its threads.
    boolean keepsAwake() {
        long now = causes.get();
        boolean isSettled = now == 0 || (settledCauses == now && settledNext == log.nextIndex());
        return quiescence.isPresent() && !isSettled;
    }
}
