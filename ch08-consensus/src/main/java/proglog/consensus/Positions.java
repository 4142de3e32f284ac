package proglog.consensus;

import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;

/// The positions of consumers, saved under their names for the whole cluster. They are replicated
/// like records, and as safe. Thread-safe.
///
/// The cluster keeps [#MAX_NAMES] at most. A further name displaces the one that was saved longest
/// ago if the log has gone on for seven days since, and is rejected otherwise. The later of two
/// saves counts, even if its offset is lower.
public final class Positions {

    /// The greatest number of names.
    public static final int MAX_NAMES = SavedPositions.MAX_NAMES;

    /// The greatest length of a name, in UTF-8.
    public static final int MAX_NAME_BYTES = PositionCommand.MAX_NAME_BYTES;

    private static final Duration ABANDONED = Duration.ofDays(7);

    private final Consensus<OffsetRange> consensus;
    private final LogStateMachine machine;
    private final ReadConsistency readConsistency;
    private final ReplicatedLogConfig config;
    private final ReentrantLock adding = new ReentrantLock();

    Positions(
            Consensus<OffsetRange> consensus,
            LogStateMachine machine,
            ReadConsistency readConsistency,
            ReplicatedLogConfig config) {
        this.consensus = consensus;
        this.machine = machine;
        this.readConsistency = readConsistency;
        this.config = config;
    }

    /// Saves `offset` under `name`, if this node leads. Returns when a majority has stored it.
    ///
    /// Fails with [NotLeaderException] if this node does not lead. After an
    /// [proglog.OutcomeUnknownException] the save may be retried, unless another consumer uses the
    /// same name.
    public void save(String name, long offset, Deadline deadline) {
        save(name, offset, () -> 0, deadline);
    }

    /// The same for a caller that shares the names among holders.
    ///
    /// @param admit runs for one new name at a time; it returns its [PositionCommand#holder], or
    ///   throws
    public void save(String name, long offset, IntSupplier admit, Deadline deadline) {
        if (offset == PositionCommand.DELETED) {
            throw new IllegalArgumentException("the offset %s is reserved".formatted(offset));
        }
        propose(name, offset, admit, deadline);
    }

    /// Deletes the position of `name`, as [#save] stores one. A node that does not know this method
    /// yet stores an offset past the end of any log instead.
    public void delete(String name, Deadline deadline) {
        propose(name, PositionCommand.DELETED, () -> 0, deadline);
    }

    private void propose(String name, long offset, IntSupplier admit, Deadline deadline) {
        if (name.equals(SavedPositions.LOG_ID)) {
            throw new IllegalArgumentException("the name '%s' is reserved".formatted(name));
        }
        PositionCommand command = new PositionCommand(name, offset);
        AppendLimits.requireTime(deadline);
        Leadership now = consensus.leadership();
        if (!now.isSelf()) {
            throw new NotLeaderException(config.self().name(), now.leader());
        }
        Deadline most = deadline.atMost(config.patience());
        if (offset == PositionCommand.DELETED || machine.position(name).isPresent()) {
            most.await(consensus.propose(now.term(), command.encode()));
        } else {
            add(command, admit, now.term(), most);
        }
    }

    /// Whether a further name would displace a position that may be in use.
    static boolean isFull(LogStateMachine machine) {
        return machine.position(SavedPositions.OLDEST_SAVE).stream()
                .anyMatch(saved -> saved > abandonedNanos(machine));
    }

    private static long abandonedNanos(LogStateMachine machine) {
        long last = machine.lastTimeNanos();
        return last - machine.ageLimits.of(ABANDONED, last).toNanos();
    }

    // One new name at a time, so that each finds the room that it has seen.
    private void add(PositionCommand command, IntSupplier admit, long term, Deadline deadline) {
        try {
            if (!adding.tryLock(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
                throw new LogUnavailableException("too many new consumers save their positions");
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted before the save began", interrupt);
        }
        try {
            if (machine.position(command.name()).isEmpty() && isFull(machine)) {
                throw new IllegalArgumentException(
                        ("the log has the positions of %s consumers, all saved in its"
                                        + " last seven days, and accepts no new consumer: delete"
                                        + " some with proglog positions <name> --delete")
                                .formatted(MAX_NAMES));
            }
            var held = new PositionCommand(command.name(), command.offset(), admit.getAsInt());
            deadline.await(consensus.propose(term, held.encode()));
        } finally {
            adding.unlock();
        }
    }

    /// The latest position of `name`: the result includes every save that was acknowledged before
    /// this call. Works on every node.
    public OptionalLong find(String name, Deadline deadline) {
        readConsistency.await(Consistency.LINEARIZABLE, deadline);
        return name.equals(SavedPositions.LOG_ID) || name.equals(SavedPositions.OLDEST_SAVE)
                ? OptionalLong.empty()
                : machine.position(name);
    }

    /// The latest positions of all names, as [#find] returns each, with the oldest save first.
    /// Works on every node.
    public Map<String, Long> all(Deadline deadline) {
        readConsistency.await(Consistency.LINEARIZABLE, deadline);
        return machine.positions();
    }

    /// The positions that this node has applied, without asking any other.
    public Map<String, Long> applied() {
        return machine.positions();
    }

    /// The number of names that this node has applied.
    public int size() {
        return machine.positions(SavedPositions::size);
    }

    /// The [PositionCommand#holder] of `name`, as far as this node has applied it.
    public int holder(String name) {
        return machine.positions(saved -> saved.holder(name));
    }

    /// The [PositionCommand#holder] of each name that was saved in the log's last seven days.
    public Map<String, Integer> holders() {
        long abandoned = abandonedNanos(machine);
        return machine.positions(saved ->
                saved.savedAfter(abandoned).stream().collect(toMap(name -> name, saved::holder)));
    }

    /// The fraction of [#MAX_NAMES] that those names take.
    public double usage() {
        return (double) holders().size() / MAX_NAMES;
    }

    /// The id of the log, as far as this node has applied it; 0 if there is none yet.
    public long logId() {
        return machine.logId();
    }
}
