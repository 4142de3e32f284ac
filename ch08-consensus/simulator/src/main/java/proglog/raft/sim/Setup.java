package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import proglog.raft.RaftConfig;
import proglog.raft.VoterSet;

/// What a simulated cluster begins with. Immutable.
///
/// @param subject the Raft that the servers run
/// @param seed decides the election timeouts
/// @param servers all servers, those without a vote last
/// @param voters how many of them have a vote at first
/// @param preVote whether servers ask before they start an election
/// @param messageBytes how much one message carries: one entry, a few, or all
/// @param instantDisk whether disks store everything at once
record Setup(
        Subject subject,
        long seed,
        List<String> servers,
        int voters,
        boolean preVote,
        int messageBytes,
        boolean instantDisk) {

    /// From this seed on, a run also draws how much a message carries, and its [Origin].
    static final long FIRST_WIDE_SEED = 1_000_000;

    static final int ELECTION_TIMEOUT_MILLIS = 100;
    private static final int HEARTBEAT_MILLIS = 40;
    private static final int MOST_BYTES = 1000;
    private static final List<Integer> MESSAGE_BYTES = List.of(8, 8, 45, MOST_BYTES);
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    static Setup random(Subject subject, long seed, RandomGenerator random) {
        Milestone scope = subject.scope();
        boolean isResized =
                scope == Milestone.MEMBERSHIP
                        ? random.nextInt(3) > 0
                        : random.nextInt(3) == 0 && scope == Milestone.SEND_SNAPSHOTS;
        int voters =
                isResized
                        ? 3 + random.nextInt(2)
                        : random.nextInt(4) == 0 ? 1 + random.nextInt(5) : 3;
        if (scope == Milestone.MEMBERSHIP && isResized && random.nextInt(3) == 0) {
            voters = 1; // as a reader's cluster begins
        } else if (!scope.includes(Milestone.OLD_ENTRIES)) {
            voters = Math.max(2, voters); // without a no-op entry, an only voter wins unseen
        }
        int servers = isResized ? Math.min(voters + 1 + random.nextInt(2), NAMES.size()) : voters;
        return new Setup(
                subject,
                seed,
                NAMES.subList(0, servers),
                voters,
                isResized || random.nextBoolean(),
                seed >= FIRST_WIDE_SEED
                        ? random.nextInt(8, MOST_BYTES >> random.nextInt(4))
                        : MESSAGE_BYTES.get(random.nextInt(MESSAGE_BYTES.size())),
                random.nextInt(3) == 0);
    }

    RaftConfig config() {
        return new RaftConfig(ELECTION_TIMEOUT_MILLIS, HEARTBEAT_MILLIS, messageBytes, preVote);
    }

    /// The cluster configuration that `server` starts with: a server that joins later has none.
    VoterSet firstVotersFor(String server) {
        List<String> founders = servers.subList(0, voters);
        return founders.contains(server)
                ? VoterSet.of(founders.toArray(String[]::new))
                : VoterSet.NONE;
    }

    /// Whether the timer of `server` never runs out, so that another server leads permanently.
    boolean isPatient(String server) {
        return subject.scope().keepsTheFirstLeader() && !server.equals(servers.getFirst());
    }

    /// Whether votes are given and taken during the run.
    boolean isResized() {
        return voters < servers.size();
    }

    /// Setups in which the same may take fewer steps, and fewer servers.
    List<Setup> simpler() {
        List<Setup> simpler = new ArrayList<>();
        simpler.add(new Setup(subject, seed, servers, voters, false, MOST_BYTES, true));
        simpler.add(new Setup(subject, seed, servers, voters, false, messageBytes, instantDisk));
        simpler.add(new Setup(subject, seed, servers, voters, preVote, MOST_BYTES, instantDisk));
        simpler.add(new Setup(subject, seed, servers, voters, preVote, messageBytes, true));
        if (servers.size() > (subject.scope().includes(Milestone.OLD_ENTRIES) ? 1 : 2)) {
            List<String> fewer = servers.subList(0, servers.size() - 1);
            int left = Math.min(voters, fewer.size());
            simpler.add(new Setup(subject, seed, fewer, left, preVote, messageBytes, instantDisk));
        }
        return simpler;
    }
}
