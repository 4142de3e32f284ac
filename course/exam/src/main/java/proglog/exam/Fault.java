package proglog.exam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// One fault of a schedule. Immutable.
///
/// @param follower which of the two followers it strikes, if it strikes one
/// @param time how long it lasts after the cluster has got over it
record Fault(Kind kind, int follower, Duration time) {

    private static final int SHORTEST_MILLIS = 500;
    private static final int LONGEST_MILLIS = 2_000;

    enum Kind {
        KILL_LEADER,
        KILL_ALL,
        PAUSE_LEADER,
        PAUSE_FOLLOWER,
        CUT_OFF_LEADER,
        /// The link between the leader and a follower.
        CUT_LINK,
        /// A follower is cut off, and comes back with a short log when the leader dies.
        STALE_CANDIDATE;

        boolean isPause() {
            return this == PAUSE_LEADER || this == PAUSE_FOLLOWER;
        }
    }

    /// Every kind once in each of `rounds`. The same seed gives the same schedule.
    static List<Fault> schedule(long seed, int rounds) {
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
            Collections.shuffle(kinds, random);
            for (Kind kind : kinds) {
                Duration time = Duration.ofMillis(random.nextInt(SHORTEST_MILLIS, LONGEST_MILLIS));
                faults.add(new Fault(kind, random.nextInt(2), time));
            }
        }
        return List.copyOf(faults);
    }
}
