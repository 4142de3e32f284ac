package proglog.discovery;

import java.time.Duration;

/// The intervals and timeouts of the membership protocol. Immutable.
///
/// @param probe the interval between two probes, each of one other member
/// @param probeTimeout how long it waits for the response; then it asks others to probe, and
///   suspects the member when they get no response either
/// @param suspicion the time in which a suspected member can refute the suspicion; then it has
///   failed
/// @param gossip the interval between two rounds of gossip
/// @param seek the interval between two searches at the seed addresses and at those of failed
///   members
public record Periods(
        Duration probe, Duration probeTimeout, Duration suspicion, Duration gossip, Duration seek) {

    /// Rejects less than a millisecond.
    public Periods {
        requirePositive("probe", probe);
        requirePositive("probe timeout", probeTimeout);
        requirePositive("suspicion", suspicion);
        requirePositive("gossip", gossip);
        requirePositive("seek", seek);
    }

    private static void requirePositive(String name, Duration period) {
        if (period.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "the %s period %s is less than a millisecond".formatted(name, period));
        }
    }

    /// With these, members notice a killed one in about a second.
    public static Periods standard() {
        return new Periods(
                Duration.ofMillis(250),
                Duration.ofMillis(250),
                Duration.ofMillis(750),
                Duration.ofMillis(100),
                Duration.ofSeconds(1));
    }

    /// For the nodes of a replicated log, which notice a killed one in about four seconds. Raft
    /// replaces a failed leader without them, so they can leave idle processors alone.
    public static Periods quiet() {
        return new Periods(
                Duration.ofSeconds(1),
                Duration.ofMillis(500),
                Duration.ofSeconds(2),
                Duration.ofMillis(250),
                Duration.ofSeconds(1));
    }
}
