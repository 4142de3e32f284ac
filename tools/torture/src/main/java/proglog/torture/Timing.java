package proglog.torture;

import java.time.Duration;

/// Duration of faults and load between them. Immutable.
///
/// @param shortest minimum duration of a fault
/// @param longest maximum duration of a fault
/// @param before maximum number of acknowledged appends between two faults
/// @param pause pause of a writer after each append; readers pause ten times as long
record Timing(Duration shortest, Duration longest, int before, Duration pause) {

    /// The same with another pause.
    Timing withPause(Duration other) {
        if (other.isNegative()) {
            throw new IllegalArgumentException(
                    "the pause is %s ms, must be 0 or more".formatted(other.toMillis()));
        }
        return new Timing(shortest, longest, before, other);
    }

    /// Forty faults take about five minutes.
    static Timing quick() {
        return new Timing(
                Duration.ofMillis(1_000), Duration.ofMillis(2_500), 200, Duration.ofMillis(2));
    }

    /// Longer faults, for long runs.
    static Timing thorough() {
        return new Timing(
                Duration.ofSeconds(5), Duration.ofSeconds(30), 2_000, Duration.ofMillis(5));
    }
}
