package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import proglog.raft.RaftConfig;
import proglog.raft.VoterSet;

/// What a simulated cluster begins with. Immutable.
///
/// @param seed decides the election timeouts
/// @param servers all servers, those without a vote last
/// @param voters how many of them have a vote at first
/// @param preVote whether servers ask before they start an election
/// @param messageBytes how much one message carries: one entry, a few, or all
/// @param instantDisk whether disks store everything at once
record Setup(
        long seed,
        List<String> servers,
        int voters,
        boolean preVote,
        int messageBytes,
        boolean instantDisk) {

    static final int ELECTION_TIMEOUT_MILLIS = 100;
    private static final int HEARTBEAT_MILLIS = 40;
    private static final int MOST_BYTES = 1000;
    private static final List<Integer> MESSAGE_BYTES = List.of(8, 8, 45, MOST_BYTES);
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    static Setup random(long seed, RandomGenerator random) {
        boolean isResized = random.nextInt(3) == 0;
        int voters =
                isResized
                        ? 3 + random.nextInt(2)
                        : random.nextInt(4) == 0 ? 1 + random.nextInt(5) : 3;
        int servers = isResized ? Math.min(voters + 1 + random.nextInt(2), NAMES.size()) : voters;
        return new Setup(
                seed,
                NAMES.subList(0, servers),
                voters,
                isResized || random.nextBoolean(),
                MESSAGE_BYTES.get(random.nextInt(MESSAGE_BYTES.size())),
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

    /// Whether votes are given and taken during the run.
    boolean isResized() {
        return voters < servers.size();
    }

    /// Setups in which the same may take fewer steps, and fewer servers.
    List<Setup> simpler() {
        List<Setup> simpler = new ArrayList<>();
        simpler.add(new Setup(seed, servers, voters, false, MOST_BYTES, true));
        simpler.add(new Setup(seed, servers, voters, false, messageBytes, instantDisk));
        simpler.add(new Setup(seed, servers, voters, preVote, MOST_BYTES, instantDisk));
        simpler.add(new Setup(seed, servers, voters, preVote, messageBytes, true));
        if (servers.size() > 1) {
            List<String> fewer = servers.subList(0, servers.size() - 1);
            int left = Math.min(voters, fewer.size());
            simpler.add(new Setup(seed, fewer, left, preVote, messageBytes, instantDisk));
        }
        return simpler;
    }
}
