package proglog.consensus;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.consensus.positions.PositionCommand;
import proglog.consensus.positions.SavedPositions;
import proglog.consensus.records.ReadConsistency;
import proglog.consensus.routing.AppendLimits;

/// The positions of consumers, saved under their names for the whole cluster. They are replicated
/// like records, and as safe. Thread-safe.
///
/// The cluster keeps [#MAX_NAMES] at most. A further name displaces the one that was saved longest
/// ago if the log has gone on for seven days since, and is rejected otherwise. One family of names
/// gets only a [Share], so that a program which makes up names leaves room. The later of two saves
/// counts, even if its offset is lower.
public final class Positions {

    /// The greatest number of names.
    public static final int MAX_NAMES = SavedPositions.MAX_NAMES;

    /// The greatest length of a name, in UTF-8.
    public static final int MAX_NAME_BYTES = PositionCommand.MAX_NAME_BYTES;

    private static final Duration ABANDONED = Duration.ofDays(7);
    private static final Share OF_A_FAMILY = new Share(6);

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
        if (offset == PositionCommand.DELETED) {
            throw new IllegalArgumentException("the offset %s is reserved".formatted(offset));
        }
        propose(name, offset, deadline);
    }

    /// Deletes the position of `name`, as [#save] stores one. A node that does not know this method
    /// yet stores an offset past the end of any log instead.
    public void delete(String name, Deadline deadline) {
        propose(name, PositionCommand.DELETED, deadline);
    }

    private void propose(String name, long offset, Deadline deadline) {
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
            add(command, now.term(), most);
        }
    }

    /// Whether a further name would displace a position that may be in use.
    static boolean isFull(LogStateMachine machine) {
        return machine.position(SavedPositions.OLDEST_SAVE).stream()
                .anyMatch(saved -> machine.lastTimeNanos() - saved < ABANDONED.toNanos());
    }

    /// Rejects the new `name` if the positions of its family that may be in use have their share.
    static void requireShare(LogStateMachine machine, String name) {
        if (machine.positions(SavedPositions::size) < OF_A_FAMILY.of(MAX_NAMES, 0)) {
            return;
        }
        long abandoned = machine.lastTimeNanos() - ABANDONED.toNanos();
        List<String> used = machine.positions(saved -> saved.savedAfter(abandoned));
        long own = used.stream().map(Share::family).filter(Share.family(name)::equals).count();
        if (own > 0 && own >= OF_A_FAMILY.of(MAX_NAMES, used.size() - own)) {
            throw new IllegalArgumentException(
                    ("the log has the positions of %s consumers with names like this one, all saved"
                                    + " in its last seven days: reuse a name, or delete some with"
                                    + " proglog positions <name> --delete")
                            .formatted(own));
        }
    }

    // One new name at a time, so that each finds the room that it has seen.
    private void add(PositionCommand command, long term, Deadline deadline) {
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
            requireShare(machine, command.name());
            deadline.await(consensus.propose(term, command.encode()));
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

    /// The latest positions of all names, as [#find] returns each. Works on every node.
    public Map<String, Long> all(Deadline deadline) {
        readConsistency.await(Consistency.LINEARIZABLE, deadline);
        return machine.positions();
    }

    /// The positions that this node has applied, without asking any other.
    public Map<String, Long> applied() {
        return machine.positions();
    }

    /// The fraction of [#MAX_NAMES] in use, or of the largest family's share if that is more.
    public double usage() {
        long abandoned = machine.lastTimeNanos() - ABANDONED.toNanos();
        List<String> used = machine.positions(saved -> saved.savedAfter(abandoned));
        Map<String, Integer> families = new HashMap<>();
        used.forEach(name -> families.merge(Share.family(name), 1, Integer::sum));
        int largest = families.values().stream().reduce(0, Math::max);
        return Math.max(
                (double) used.size() / MAX_NAMES,
                OF_A_FAMILY.usage(largest, MAX_NAMES, used.size()));
    }

    /// The id of the log, as far as this node has applied it; 0 if there is none yet.
    public long logId() {
        return machine.logId();
    }
}
