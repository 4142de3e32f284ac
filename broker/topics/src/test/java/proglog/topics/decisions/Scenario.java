package proglog.topics.decisions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The cluster and the troubles of one run.
///
/// @param oldNodes how many nodes begin with an earlier format
/// @param cores the CPU time of each node in a second
/// @param inUse how many partitions get appends
/// @param appendsPerSecond to all of those together
/// @param troubles of which each fault is one
/// @param outage how long each fault lasts at least
/// @param isSettledFirst whether the faults wait until the partitions are quiescent, or meet their
///   creation
record Scenario(
        long seed,
        int nodes,
        int oldNodes,
        int partitions,
        double cores,
        int inUse,
        int appendsPerSecond,
        List<Trouble> troubles,
        int faults,
        Duration outage,
        boolean isSettledFirst,
        Duration replaceAfter) {

    /// A kind of fault. [Nemesis] has their effects.
    enum Trouble {
        KILL,
        KILL_ALL,
        STOP,
        PAUSE,
        CUT_NODE,
        CUT_LINK,
        SLOW_LINK,
        LOSE_DISK,
        LOSE_DISK_AND_RESTART,
        LOSE_FILES,
        FILL_DISK,
        FAIL_REPLICA,
        FAIL_ACTIONS,
        MOVE,
        RECOVER,
        DELETE,
        CREATE,
        UPGRADE
    }

    private static final int[] NODES = {1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 5, 5, 5};
    private static final double[] CORES = {2, 1, 1, 0.3, 0.1, 0.05};

    // With more, heartbeats alone would take all CPU time if all partitions woke.
    private static final double MOST_PER_CORE = 5000;

    /// Most seeds are small, because a small cluster shows the same races at less cost. One of 200
    /// has up to 100 partitions, and one of 10,000 has thousands.
    static Scenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean isHuge = seed % 10_000 == 9_999;
        boolean isLarge = seed % 200 == 199;
        int nodes =
                random.nextInt(12) == 0
                        ? random.nextInt(6, 10)
                        : NODES[random.nextInt(NODES.length)];
        int partitions =
                isHuge
                        ? random.nextInt(1000, 3001)
                        : isLarge ? random.nextInt(20, 101) : random.nextInt(1, 4);
        List<Trouble> troubles = new ArrayList<>();
        for (int kinds = random.nextInt(1, 7); kinds > 0; kinds--) {
            troubles.add(Trouble.values()[random.nextInt(Trouble.values().length)]);
        }
        return new Scenario(
                seed,
                nodes,
                random.nextInt(5) == 0 ? random.nextInt(1, nodes + 1) : 0,
                partitions,
                Math.max(CORES[random.nextInt(CORES.length)], partitions / MOST_PER_CORE),
                random.nextInt(Math.min(partitions, 5) + 1),
                random.nextInt(1, 4),
                List.copyOf(troubles),
                random.nextInt(1, 9),
                Duration.ofSeconds(isHuge ? 30 : random.nextInt(8) == 0 ? 12 : 0),
                random.nextInt(3) == 0,
                Duration.ofSeconds(random.nextBoolean() ? 5 : 300));
    }

    /// As in the step `torture-idle-busy`: idle partitions are quiescent on three nodes, a few are
    /// in use, and a fault strikes while each node gets only `cores`.
    static Scenario overload(long seed, Trouble trouble, int partitions, double cores) {
        return new Scenario(
                seed,
                3,
                0,
                partitions,
                cores,
                5,
                (int) Math.ceil(60 * cores),
                List.of(trouble),
                1,
                Duration.ofSeconds(30),
                true,
                Duration.ofMinutes(5));
    }
}
