package proglog.raft.sim;

import java.util.List;
import java.util.random.RandomGenerator;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.PersistentState;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// The numbers with which a run begins, as if its cluster had a long past. Immutable.
///
/// @param term the term that all servers are in
/// @param index the last index of the snapshot that the first voters have; 0 for none
record Origin(long term, long index) {

    static final Origin ZERO = new Origin(0, 0);

    // Beyond 32 bits, and two steps before a cast to int turns from positive to negative.
    private static final long FAR = 3L * (1L << 31) - 3;
    private static final List<Integer> BITS = List.of(7, 8, 15, 16, 31, 32, 40);

    /// Zero, numbers whose boxes are no longer shared, and numbers that no int holds. Only a Raft
    /// with snapshots can have such indexes.
    static List<Origin> all(boolean hasSnapshots) {
        return List.of(
                ZERO,
                new Origin(1000, hasSnapshots ? 5000 : 0),
                new Origin(FAR, hasSnapshots ? FAR + (1L << 32) : 0));
    }

    /// A term and an index that each lie just below a power of two at which some type ends.
    static Origin drawn(RandomGenerator random, boolean hasSnapshots) {
        return new Origin(nearALimit(random), hasSnapshots ? nearALimit(random) : 0);
    }

    private static long nearALimit(RandomGenerator random) {
        return (1L << BITS.get(random.nextInt(BITS.size()))) - random.nextInt(1, 8);
    }

    /// What a server has on its disk. One that joins later has no `voters`, and no snapshot.
    PersistentState disk(VoterSet voters) {
        Snapshot snapshot =
                index == 0 || voters.servers().isEmpty()
                        ? new Snapshot(0, 0, voters, MachineState.EMPTY.toBytes())
                        : new Snapshot(index, term, voters, MachineState.EMPTY.toBytes());
        return new PersistentState(term, "", snapshot, List.of());
    }

    /// A step of a script that counts from zero, with the numbers of this origin.
    ClusterStep shift(ClusterStep step) {
        return step instanceof ClusterStep.Deliver(String server, Message message)
                ? new ClusterStep.Deliver(server, shift(message))
                : step;
    }

    private Message shift(Message message) {
        long now = term + message.term();
        return switch (message) {
            case RequestVote request ->
                    new RequestVote(
                            now,
                            request.from(),
                            index + request.lastLogIndex(),
                            logTerm(request.lastLogTerm()));
            case RequestVote.Reply reply ->
                    new RequestVote.Reply(now, reply.from(), reply.voteGranted());
            case AppendEntries request ->
                    new AppendEntries(
                            now,
                            request.from(),
                            index + request.prevLogIndex(),
                            logTerm(request.prevLogTerm()),
                            request.entries().stream().map(this::shift).toList(),
                            index + request.leaderCommit(),
                            request.call());
            case AppendEntries.Reply reply ->
                    new AppendEntries.Reply(
                            now,
                            reply.from(),
                            reply.success(),
                            index + reply.matchIndex(),
                            reply.call());
            case InstallSnapshot request ->
                    new InstallSnapshot(
                            now,
                            request.from(),
                            index + request.lastIncludedIndex(),
                            logTerm(request.lastIncludedTerm()),
                            request.voters(),
                            request.offset(),
                            request.data(),
                            request.done(),
                            request.call());
            default -> throw new IllegalArgumentException("no script sends " + message);
        };
    }

    private LogEntry shift(LogEntry entry) {
        return new LogEntry(index + entry.index(), term + entry.term(), entry.content());
    }

    // An empty log ends with term 0, whatever term its server is in.
    private long logTerm(long fromZero) {
        return fromZero == 0 && index == 0 ? 0 : term + fromZero;
    }
}
