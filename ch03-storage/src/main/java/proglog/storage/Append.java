package proglog.storage;

import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import proglog.Batch;
import proglog.CommitLogException;
import proglog.OffsetRange;

/// One call of [GroupCommit#append]: its batch, its state and its result.
///
/// ```
/// QUEUED ──▶ TAKEN ──▶ DONE        another thread writes the batch
///    │                  ▲
///    └─────▶ LEADING ───┘           this thread writes its own batch and all others in the queue
/// ```
final class Append {

    enum State {
        QUEUED,
        LEADING,
        TAKEN,
        DONE
    }

    private static final OffsetRange UNPLACED = new OffsetRange(0, 0);

    private final Batch batch;
    private final int frames;
    private final Thread caller = Thread.currentThread();
    private volatile State state = State.QUEUED; // written under the queue's lock or by the leader
    private Group group = Group.NONE; // written before state becomes TAKEN
    private int number; // in the group; written before state becomes TAKEN
    private OffsetRange offsets = UNPLACED; // written before state becomes DONE
    private Optional<CommitLogException> failure = Optional.empty(); // the same

    Append(Batch batch, int frames) {
        this.batch = batch;
        this.frames = frames;
    }

    Batch batch() {
        return batch;
    }

    /// The most frames that the batch can need.
    int frames() {
        return frames;
    }

    State state() {
        return state;
    }

    void lead() {
        state = State.LEADING;
    }

    /// The group's leader writes the batch now; it can no longer be withdrawn.
    void join(Group group, int number) {
        this.group = group;
        this.number = number;
        state = State.TAKEN;
    }

    /// Whether the whole group is done.
    boolean isFinished() {
        return state == State.DONE && group.isFinished();
    }

    /// Sets the offsets that the batch has if its group succeeds.
    void place(OffsetRange range) {
        offsets = range;
    }

    void succeed() {
        state = State.DONE;
    }

    void fail(CommitLogException reason) {
        failure = Optional.of(reason);
        state = State.DONE;
    }

    void wake() {
        LockSupport.unpark(caller);
    }

    /// Wakes the threads in the group that this one has to wake.
    void wakeNext() {
        group.wakeAfter(number);
    }

    /// The offsets or the failure, once it is done.
    OffsetRange outcome() {
        if (failure.isPresent()) {
            throw failure.get();
        }
        return offsets;
    }
}
