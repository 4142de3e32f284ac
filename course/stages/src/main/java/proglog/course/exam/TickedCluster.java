package proglog.course.exam;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import proglog.raft.LogEntry;
import proglog.raft.OutgoingMessage;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.RaftConfig;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;
import proglog.raft.VoterSet;

/// Three servers of a Raft on a simulated clock. A message takes a millisecond, a write takes no
/// time, and a seed repeats a run. For one thread only.
final class TickedCluster {

    private static final VoterSet VOTERS = VoterSet.of("a", "b", "c");
    private static final int LIMIT_MILLIS = 120_000;
    private static final int HEARTBEATS = 10; // in an election timeout, as the real host asks for

    private final Map<String, RaftCore> servers = new TreeMap<>();
    private final Queue<OutgoingMessage> underWay = new ArrayDeque<>();
    private String stalled = "";
    private long nowMillis;

    TickedCluster(RaftCore.Factory raft, Duration electionTimeout, long seed) {
        long millis = Math.max(HEARTBEATS, electionTimeout.toMillis());
        var config =
                new RaftConfig(
                        millis, millis / HEARTBEATS, RaftConfig.DEFAULT.maxMessageBytes(), true);
        var random = new SplittableRandom(seed);
        for (String id : VOTERS.servers()) {
            servers.put(
                    id, raft.start(id, PersistentState.initial(VOTERS), config, random.split(), 0));
        }
    }

    long nowMillis() {
        return nowMillis;
    }

    /// Runs until a leader has committed an entry of its own term, and returns that leader.
    RaftCore awaitLeader() {
        await("No leader commits an entry", () -> leader().isPresent());
        return leader().orElseThrow();
    }

    private Optional<RaftCore> leader() {
        return servers.values().stream()
                .filter(server -> server.role() == RaftRole.LEADER)
                .filter(server -> server.log().termAt(server.commitIndex()) == server.currentTerm())
                .findAny();
    }

    /// Runs until the network has been silent, and `leader` has sent something again.
    void awaitHeartbeat(RaftCore leader) {
        await("The servers do not stop sending", underWay::isEmpty);
        await(
                "The leader sends no heartbeat",
                () ->
                        underWay.stream()
                                .anyMatch(sent -> sent.message().from().equals(leader.id())));
    }

    /// Runs for `millis`, in which no message from or to `server` arrives. They arrive afterwards.
    void stall(RaftCore server, int millis) {
        stalled = server.id();
        for (int i = 0; i < millis; i++) {
            step();
        }
        stalled = "";
    }

    /// Ends `server`. What it has sent still arrives.
    void kill(RaftCore server) {
        servers.remove(server.id());
    }

    /// Whether every living server has stored `entry`.
    boolean allHave(LogEntry entry) {
        return servers.values().stream()
                .map(RaftCore::log)
                .allMatch(log ->
                        log.lastIndex() >= entry.index() && log.get(entry.index()).equals(entry));
    }

    long latestTerm() {
        return servers.values().stream().mapToLong(RaftCore::currentTerm).max().orElseThrow();
    }

    private void await(String otherwise, BooleanSupplier condition) {
        for (long end = nowMillis + LIMIT_MILLIS; !condition.getAsBoolean(); step()) {
            if (nowMillis == end) {
                throw new BrokenPromise(
                        "%s within %s simulated seconds."
                                .formatted(otherwise, LIMIT_MILLIS / 1000));
            }
        }
    }

    private void step() {
        nowMillis++;
        for (int left = underWay.size(); left > 0; left--) {
            OutgoingMessage next = underWay.remove();
            RaftCore to = servers.get(next.to());
            if (next.to().equals(stalled) || next.message().from().equals(stalled)) {
                underWay.add(next);
            } else if (to != null) {
                to.tick(nowMillis);
                to.receive(next.message());
                carryOut(to);
            }
        }
        for (RaftCore server : servers.values()) {
            if (server.wakeAtMillis() <= nowMillis) {
                server.tick(nowMillis);
                carryOut(server);
            }
        }
    }

    private void carryOut(RaftCore server) {
        Output output;
        do {
            output = server.output();
            underWay.addAll(output.messages());
            server.stored(output);
        } while (!output.messagesOnceStored().isEmpty());
    }
}
