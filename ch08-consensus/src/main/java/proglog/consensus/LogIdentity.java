package proglog.consensus;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.background.BackgroundFailures;

/// The id by which a client tells a log from another at the same address: a random number in the
/// replicated state. The first leader that finds none proposes it, and only a restore replaces it.
/// Thread-safe.
final class LogIdentity implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Consensus<OffsetRange> consensus;
    private final Positions positions;
    private final Thread thread;

    private LogIdentity(ReplicatedLog log) {
        this.consensus = log.consensus();
        this.positions = log.positions();
        this.thread = Thread.ofVirtual().name("log-id").unstarted(this::run);
    }

    /// Gives `log` an id as soon as this node leads, unless it has one by then.
    static LogIdentity start(ReplicatedLog log) {
        LogIdentity identity = new LogIdentity(log);
        identity.thread.start();
        return identity;
    }

    // A leader has applied all entries of earlier terms, so it would know an id of theirs. Its own
    // proposals are all the same, and it does not matter how many of them are committed.
    private void run() {
        try (var _ = consensus.listen(_ -> LockSupport.unpark(thread))) {
            Bytes command = PositionCommand.newLogId();
            while (!thread.isInterrupted()) {
                Leadership now = consensus.leadership();
                if (positions.logId() != 0) {
                    return;
                }
                if (now.isSelf()) {
                    // After a failure this leader tries again, or the next one.
                    BackgroundFailures.attempt("log-id", () -> propose(now.term(), command));
                }
                LockSupport.parkNanos(PERIOD.toNanos());
            }
        }
    }

    private void propose(long term, Bytes command) {
        Deadline.never().await(consensus.propose(term, command));
    }

    /// Stops trying. It does not wait for the thread, which an engine that hangs may hold.
    @Override
    public void close() {
        thread.interrupt();
    }
}
