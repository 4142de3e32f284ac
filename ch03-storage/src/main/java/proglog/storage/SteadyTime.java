package proglog.storage;

import java.time.Duration;

/// What a single machine may believe of its clock. The time goes on with the monotonic clock, and a
/// jump in either direction counts only when it has lasted for an hour. Immutable.
///
/// A machine cannot tell a wrong clock from a time in which it was off or suspended, so that time
/// is a jump, too. All times are milliseconds since 1970.
///
/// @param trustedMillis the time without the jump that is on trial
/// @param claimedMillis the time with as much of that jump as has lasted throughout its trial
/// @param lastedMillis how long the trial has lasted
public record SteadyTime(long trustedMillis, long claimedMillis, long lastedMillis) {

    /// A step of this size is a correction, and counts at once.
    public static final Duration TOLERANCE = Duration.ofMinutes(1);

    /// How long a jump must last.
    public static final Duration TRIAL = Duration.ofHours(1);

    /// A time that is beyond doubt.
    public static SteadyTime of(long millis) {
        return new SteadyTime(millis, millis, 0);
    }

    /// The state `elapsedMillis` later by the monotonic clock, when the clock shows `wallMillis`.
    public SteadyTime after(long elapsedMillis, long wallMillis) {
        long trusted = trustedMillis + elapsedMillis;
        long jump = wallMillis - trusted;
        long claim = claimedMillis - trustedMillis;
        if (Math.abs(jump) <= TOLERANCE.toMillis()) {
            return of(wallMillis);
        }
        if (Long.signum(jump) != Long.signum(claim)) {
            return new SteadyTime(trusted, wallMillis, 0);
        }
        // What a further jump has added gets a trial of its own.
        long claimed = trusted + (Math.abs(jump) < Math.abs(claim) ? jump : claim);
        long lasted = lastedMillis + elapsedMillis;
        return lasted < TRIAL.toMillis()
                ? new SteadyTime(trusted, claimed, lasted)
                : of(claimed).after(0, wallMillis);
    }

    /// Whether a jump is on trial.
    public boolean isOnTrial() {
        return claimedMillis != trustedMillis;
    }
}
