package proglog.raft.sim;

import java.util.random.RandomGenerator;

/// How well network and disks work. Immutable.
///
/// @param delayMillis how long a message takes at most, and a disk
/// @param lossPercent how many messages are lost
/// @param repeatPercent how many arrive twice
/// @param latePercent how many take much longer than others
/// @param stalePercent how often the last message of a kind arrives again in a later term
record Conditions(
        int delayMillis, int lossPercent, int repeatPercent, int latePercent, int stalePercent) {

    /// Everything works.
    static final Conditions GOOD = new Conditions(3, 0, 0, 0, 0);

    /// As bad as chance has it.
    static Conditions random(RandomGenerator random) {
        return new Conditions(
                2 + random.nextInt(random.nextInt(10) == 0 ? 80 : 10),
                random.nextInt(3) * random.nextInt(15),
                random.nextInt(2) * random.nextInt(10),
                random.nextInt(3) * random.nextInt(4),
                random.nextInt(3) * 50);
    }

    /// How many milliseconds the next message takes, or the next write.
    long delay(RandomGenerator random) {
        boolean isLate = random.nextInt(100) < latePercent;
        return 1L + random.nextInt(delayMillis * (isLate ? 100 : 1));
    }
}
