package proglog.consensus.jraft;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundThread;
import proglog.CommitLogException;
import proglog.storage.AgeLimit;

/// Deletes records that have become too old, even if none are appended any more. For one thread at
/// a time: its own.
///
/// Retention deletes whole segments, and only what a snapshot covers. Both come with the growth of
/// the log. Without it, this class brings them about, a step each time it looks:
///
/// ```
/// leader                            every node
///                                   begins a new segment: the last one has old records
/// proposes an entry ------------->  has it in the new segment
///                                   takes a snapshot
///                                   releases the entries before, and deletes the old segment
/// proposes an entry ------------->  takes a snapshot without links to the old segment
/// ```
///
/// JRaft's threads do not wait for it, except while a segment begins.
final class Expiry {

    private static final Logger logger = LoggerFactory.getLogger(Expiry.class);

    private final RaftLog log;
    private final NodeFiles files;
    private final Steps steps;
    private final long patience;
    private long next; // the index of the next entry, when it looked last
    private long quietChecks; // without a new entry

    /// What it asks of Raft. Each method returns at once, and may fail without a word.
    interface Steps {

        /// Proposes an entry without records, if this node leads.
        void proposeEntry();

        /// Takes a snapshot; if there is one of the last entry, releases the entries before it.
        void takeSnapshot();
    }

    /// @param patience after so many checks without a new entry, the leader proposes one. A
    ///   follower that was away may need it
    Expiry(RaftLog log, NodeFiles files, Steps steps, long patience) {
        this.log = log;
        this.files = files;
        this.steps = steps;
        this.patience = patience;
    }

    /// Deletes records older than `age`, on a thread of its own, which the caller closes.
    static BackgroundThread start(RaftLog log, NodeFiles files, Steps steps, Duration age) {
        Duration period = AgeLimit.period(age);
        long patience = Math.max(1, AgeLimit.mostOfOneSegment(age).dividedBy(period));
        Expiry expiry = new Expiry(log, files, steps, patience);
        return BackgroundThread.repeat("raft-expiry", period, expiry::check);
    }

    /// Does what is next.
    void check() {
        quietChecks = log.nextIndex() == next ? quietChecks + 1 : 0;
        next = log.nextIndex();
        try {
            boolean isUnfinished = log.expire() || files.snapshotBeginsBefore(log.firstIndex());
            if (isUnfinished) {
                steps.takeSnapshot();
            }
            if (quietChecks >= (isUnfinished ? 1 : patience)) {
                steps.proposeEntry();
            }
        } catch (CommitLogException | IOException failure) {
            logger.warn("old records cannot be deleted, trying again: {}", failure.getMessage());
        }
    }
}
