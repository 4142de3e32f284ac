package proglog.raft;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Replicates its log and decides what is committed: figure 2, "Rules for Servers", "Leaders".
/// Lives for one term. Not thread-safe.
final class Leader {

    private final ServerState state;
    private final LeaderCalls calls;
    private final SnapshotSender snapshots;
    private final Set<String> followers = new TreeSet<>();

    // Volatile state on leaders (reinitialized after election)
    private final Map<String, Long> nextIndex =
            new TreeMap<>(); // next log entry to send to a server
    private final Map<String, Long> matchIndex = new TreeMap<>(); // highest one known to be there

    Leader(ServerState state) {
        this.state = state;
        this.calls = new LeaderCalls(state);
        this.snapshots = new SnapshotSender(state);
    }

    void startTerm() {
        state.follow(state.id());
        state.voters().without(state.id()).servers().forEach(this::addFollower);
        // Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server. They
        // bring the blank entry that each leader commits at the start of its term (§8).
        append(new LogEntry.Blank());
    }

    void addFollower(String server) {
        followers.add(server);
        nextIndex.put(server, state.log().lastIndex() + 1);
        matchIndex.put(server, 0L);
    }

    void removeFollower(String server) {
        followers.remove(server);
    }

    /// Returns the index of the new entry.
    long append(LogEntry.Content content) {
        // If command received from client: append entry to local log, respond after entry applied
        // to state machine (§5.3)
        long index = state.log().lastIndex() + 1;
        state.log().append(new LogEntry(index, state.currentTerm(), content));
        // The leader counts towards the majority like a follower: once the entry is on its disk.
        state.sendOnceStored(
                state.id(),
                new AppendEntries.Reply(state.currentTerm(), state.id(), true, index, 0));
        return index;
    }

    /// Sends followers their missing entries and the commit index. Once a follower has responded,
    /// its next message carries all entries that were appended meanwhile.
    void replicate() {
        for (String follower : followers) {
            // If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries
            // starting at nextIndex
            boolean lacksEntries = state.log().lastIndex() >= nextIndex(follower);
            if (calls.isIdle(follower)
                    && (lacksEntries || calls.toldCommitIndex(follower) < state.commitIndex())) {
                sendEntries(follower, calls.begin(follower));
            }
        }
    }

    private void sendEntries(String follower, long call) {
        EntryLog log = state.log();
        if (nextIndex(follower) > log.snapshot().lastIncludedIndex()) {
            send(follower, call, log.from(nextIndex(follower), state.config().maxMessageBytes()));
        } else {
            snapshots.sendChunk(follower, call); // the entry at nextIndex was discarded (§7)
        }
    }

    /// Repeat during idle periods to prevent election timeouts (§5.2).
    void sendHeartbeats() {
        for (String follower : followers) {
            send(follower, calls.next(), List.of());
        }
    }

    private void send(String follower, long call, List<LogEntry> entries) {
        EntryLog log = state.log();
        long prevLogIndex = Math.max(nextIndex(follower) - 1, log.snapshot().lastIncludedIndex());
        calls.tellCommitIndex(follower, state.commitIndex());
        state.send(
                follower,
                new AppendEntries(
                        state.currentTerm(),
                        state.id(),
                        prevLogIndex,
                        log.termAt(prevLogIndex),
                        entries,
                        state.commitIndex(),
                        call));
    }

    void receive(AppendEntries.Reply reply) {
        calls.answered(reply.from(), reply.call());
        updateIndexes(reply);
        advanceCommitIndex();
    }

    /// Records how far a follower's log matches, or backs up to an index where it may match.
    private void updateIndexes(AppendEntries.Reply reply) {
        String follower = reply.from();
        if (reply.success()) {
            // If successful: update nextIndex and matchIndex for follower (§5.3)
            matchIndex.merge(follower, reply.matchIndex(), Math::max);
            nextIndex.merge(follower, reply.matchIndex() + 1, Math::max);
        } else {
            // If AppendEntries fails because of log inconsistency: decrement nextIndex and retry
            // (§5.3). The follower hints how far, but nextIndex stays above matchIndex.
            long next = Math.min(nextIndex(follower), reply.matchIndex() + 1);
            nextIndex.put(follower, Math.max(next, matchIndex(follower) + 1));
        }
    }

    void receive(InstallSnapshot.Reply reply) {
        calls.answered(reply.from(), reply.call());
        snapshots.receive(reply);
    }

    /// Commits what a majority has, up to an entry of the current term.
    private void advanceCommitIndex() {
        // If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
        // log[N].term == currentTerm: set commitIndex = N (§5.3, §5.4).
        long n = state.voters().reachedByMajority(this::matchIndex);
        if (n > state.commitIndex() && state.log().termAt(n) == state.currentTerm()) {
            state.commitUpTo(n);
        }
    }

    long matchIndex(String server) {
        return matchIndex.getOrDefault(server, 0L);
    }

    /// How far the logs of the followers are known to match.
    Map<String, Long> matchIndexes() {
        return followers.stream().collect(Collectors.toMap(Function.identity(), this::matchIndex));
    }

    private long nextIndex(String server) {
        return nextIndex.getOrDefault(server, 1L);
    }

    LeaderCalls calls() {
        return calls;
    }
}
