package proglog.torture;

import static proglog.torture.Fault.Aim.FOLLOWER;
import static proglog.torture.Fault.Aim.LEADER;
import static proglog.torture.Fault.Aim.SAME;

import java.time.Duration;
import java.util.List;

/// An episode before its faults have numbers. Immutable.
record EpisodePlan(List<Planned> parts) {

    /// Episodes that chance would seldom produce, and that test one assumption each.
    static final List<EpisodePlan> HARD =
            List.of(
                    // A deposed leader cannot cut off its last entries, and a later leader commits
                    // others in their place.
                    of(
                            part(FaultKind.CUT_OFF_LEADER, LEADER, 0, 5),
                            part(FaultKind.FULL_DISK, SAME, 2, 30),
                            part(FaultKind.KILL_LEADER, LEADER, 10, 2)),
                    // The leader cannot read the last entry that a follower has.
                    of(
                            part(FaultKind.KILL_FOLLOWER, FOLLOWER, 0, 20),
                            part(FaultKind.FAILING_READS, LEADER, 0, 15)),
                    // The leader sends heartbeats and stores nothing.
                    of(part(FaultKind.HANGING_DISK, LEADER, 0, 30)),
                    // A follower stays connected and stands still: retention, consumers and a
                    // change
                    // of voters have to go on.
                    of(
                            part(FaultKind.FULL_DISK, FOLLOWER, 0, 60),
                            part(FaultKind.JOIN_AND_LEAVE, FOLLOWER, 35, 2)));

    EpisodePlan {
        parts = List.copyOf(parts);
    }

    /// One fault; see [Fault].
    record Planned(FaultKind kind, Fault.Aim aim, Duration delay, Duration hold) {}

    static EpisodePlan of(Planned... parts) {
        return new EpisodePlan(List.of(parts));
    }

    /// The plan for a change of version.
    static EpisodePlan upgrade(Duration hold) {
        return of(new Planned(FaultKind.ROLLING_RESTART, FOLLOWER, Duration.ZERO, hold));
    }

    private static Planned part(FaultKind kind, Fault.Aim aim, int delaySeconds, int holdSeconds) {
        return new Planned(
                kind, aim, Duration.ofSeconds(delaySeconds), Duration.ofSeconds(holdSeconds));
    }

    /// Whether it has no other faults than those of `kinds`.
    boolean keepsTo(List<FaultKind> kinds) {
        return parts.stream().map(Planned::kind).allMatch(kinds::contains);
    }
}
