package proglog.consensus.jraft;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.storage.AgeLimit;
import proglog.storage.SegmentedLogConfig;

/// Keeps the log within its size and its age, even if nothing is appended or the disk is full. One
/// thread at a time checks; any thread may start and close it.
///
/// Retention deletes sealed segments, and only what a snapshot covers. Both come with the growth of
/// the log. Without it, this class brings them about, a step each time it looks:
///
/// ```
/// leader                            every node
///                                   begins a new segment, if the last one has to go
/// proposes an entry ------------->  has it in the new segment
///                                   takes a snapshot
///                                   releases the entries before, and deletes the old segment
///                                   deletes the snapshot's links to the old segment
/// ```
///
/// JRaft's threads do not wait for it, except while a segment begins.
final class Expiry {

    private static final Logger logger = LoggerFactory.getLogger(Expiry.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final int RESTING_PERIODS = 10;
    private static final int ROLL_BYTES = 64 * 1024;
    private static final Duration LONG_AGE = Duration.ofMinutes(10);

    private final RaftLog log;
    private final ReservedSpace room;
    private final Steps steps;
    private final LongSupplier patience;
    private final ExpirySchedule schedule;
    private volatile Optional<Instant> nextExpiry = Optional.empty(); // by the last check
    private final ReentrantLock checking = new ReentrantLock();
    private Optional<Runnable> stopTimer = Optional.empty(); // guarded by this
    private volatile boolean isClosed; // written under this
    private long next; // the index of the next entry, when it looked last
    private long quietChecks; // without a new entry
    private RaftLogSettings settings; // at the last check
    private long frontEnd; // at the last check
    private boolean isFailing; // and that was logged
    private Optional<Deadline> nextCut = Optional.empty(); // after a failure, which was logged

    /// What it asks of Raft. No method waits for another node.
    interface Steps {

        /// Proposes an entry without records, if this node leads. It may fail without a word.
        void proposeEntry();

        /// Takes the next step to release the entries below `index`: a snapshot, or the release.
        void release(long index);

        /// Deletes the links of snapshots to segments that end before the entry at `index`.
        void unlinkBefore(long index) throws IOException;

        /// Whether only a new snapshot can free some deleted segments.
        default boolean awaitsSnapshot() {
            return false;
        }
    }

    /// @param patience after so many checks without a new entry, the leader proposes one. A
    ///   follower that was away may need it
    Expiry(
            RaftLog log,
            ReservedSpace room,
            Steps steps,
            LongSupplier patience,
            Optional<Quiescence> quiescence) {
        this.schedule = new ExpirySchedule(log, quiescence);
        this.log = log;
        this.room = room;
        this.steps = steps;
        this.patience = patience;
        this.settings = log.retention().settings();
    }

    /// Enforces the retention that `log` has at any time, once it is started.
    ///
    /// @param quiescence that of one of [JRaftGroups], whose owner knows when a follower needs an
    ///   entry
    Expiry(RaftLog log, ReservedSpace room, Steps steps, Optional<Quiescence> quiescence) {
        this(
                log,
                room,
                steps,
                () ->
                        quiescence.isPresent()
                                ? Long.MAX_VALUE
                                : patience(log.retention().settings().retainAge()),
                quiescence);
    }

    private static long patience(Duration age) {
        return age.equals(SegmentedLogConfig.FOREVER)
                ? Long.MAX_VALUE
                : Math.max(2, AgeLimit.mostOfOneSegment(age).dividedBy(PERIOD));
    }

    /// Starts to check, unless the log has no limit. Call it again when a limit has changed.
    synchronized void startIfLimited() {
        if (stopTimer.isEmpty() && !isClosed && log.retention().isLimited()) {
            stopTimer = Optional.of(schedule.start(PERIOD, this::checkIfOpen));
        }
        if (stopTimer.isPresent()) {
            schedule.requestCheck();
        }
    }

    /// When time alone gives it work again, by its last check that left none.
    Optional<Instant> nextExpiry() {
        return nextExpiry;
    }

    /// Ends the checks, and waits for one that runs.
    void close() {
        synchronized (this) {
            isClosed = true;
            stopTimer.ifPresent(Runnable::run);
        }
        checkIfOpen();
    }

    private void checkIfOpen() {
        checking.lock();
        try {
            if (isResting()) {
                quietChecks++;
            } else if (!isClosed) {
                check();
            }
        } finally {
            checking.unlock();
        }
    }

    // A check lists directories. A quiet log with nothing to delete skips most checks, unless its
    // age limit is so short that seconds matter.
    private boolean isResting() {
        return !schedule.keepsAwake()
                && quietChecks > RESTING_PERIODS
                && quietChecks % RESTING_PERIODS != 0
                && log.nextIndex() == next
                && !isFailing
                && log.front().end() == frontEnd
                && !log.retention().backlog().exists()
                && log.retention().settings().equals(settings)
                && settings.retainAge().compareTo(LONG_AGE) >= 0;
    }

    /// Does what is next.
    void check() {
        long seenCauses = schedule.beginCheck();
        int segments = log.segments().size();
        settings = log.retention().settings();
        quietChecks =
                log.nextIndex() == next && log.front().end() == frontEnd ? quietChecks + 1 : 0;
        frontEnd = log.front().end();
        next = log.nextIndex();
        try {
            long waiting = deleteOld();
            if (room.isShort() && settings.isOversize(log.segments().getLast().bytes())) {
                var _ = room.makeRoom(ROLL_BYTES); // only a sealed segment can be cut
            }
            log.rollIfOverdue(); // last: on a full disk it fails
            boolean isQuietForLong = quietChecks >= patience.getAsLong() && log.nextOffset() > 0;
            if (isQuietForLong || (quietChecks >= 1 && waiting >= next)) {
                steps.proposeEntry();
            }
            isFailing = false;
        } catch (CommitLogException | IOException failure) {
            if (!isFailing) {
                logger.warn("old records cannot be deleted, retrying: {}", failure.getMessage());
            }
            isFailing = true;
        }
        cut();
        log.failIfUnwritable();
        if (quietChecks >= 1
                && !isFailing
                && nextCut.isEmpty()
                && !log.retention().backlog().exists()
                && log.segments().size() == segments
                && !steps.awaitsSnapshot()) {
            settle(seenCauses);
        }
    }

    // Records that are due already wait for their trim, or for a clock that is not trusted yet.
    private void settle(long seenCauses) {
        try {
            Instant now = log.clock().instant();
            nextExpiry =
                    log.retention()
                            .nextExpiry(log.segments(), log::header)
                            .map(due ->
                                    due.isAfter(now)
                                            ? due
                                            : now.plus(AgeLimit.period(settings.retainAge())));
            schedule.settle(seenCauses, next);
        } catch (CommitLogException failure) { // the member stays awake
            BackgroundFailures.report("expiry", failure);
        }
    }

    // An attempt may copy much before it fails, so the next one waits.
    private void cut() {
        try {
            if (nextCut.map(Deadline::hasPassed).orElse(true)) {
                log.retention().cut(room::makeRoom);
                nextCut = Optional.empty();
            }
        } catch (CommitLogException failure) {
            if (nextCut.isEmpty()) {
                logger.warn("old records cannot be deleted, retrying: {}", failure.getMessage());
            }
            nextCut = Optional.of(Deadline.after(PERIOD.multipliedBy(RESTING_PERIODS)));
        }
    }

    /// Returns the index up to which segments were left because Raft needs them, or 0.
    private long deleteOld() throws IOException {
        log.retention().setDiskShort(room.isShort());
        log.expire();
        log.staged().discardIfObsolete();
        room.adjust();
        long waiting = log.retention().backlog().index();
        if (waiting != 0) {
            steps.release(waiting);
        }
        steps.unlinkBefore(log.firstIndex());
        return waiting;
    }
}
