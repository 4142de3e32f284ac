package proglog.topics.catalogue;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import proglog.topics.v1.AgeClockState;
import proglog.topics.v1.AgeClockState.Pause;
import proglog.topics.v1.CatalogueState;

/// Turns an age limit into the one that is in force. Whatever deletes by age asks [#limit], and
/// then compares with the time that the cluster has reached, which is `now` here. Immutable.
///
/// ```text
///   last append in the backup      first start         a day later, or the release
///   ───────────┤ ─ ─ ─ pause ─ ─ ─ ├────── hold ───────┤──────────▶
///                counts towards       counts, but
///                no age               nothing expires
/// ```
///
/// No stored time is rewritten. A limit that reaches back into a pause is longer by that pause, and
/// during a hold every limit is a century. All `long` times are milliseconds since 1970.
public record AgeClock(AgeClockState state) {

    /// The clock of a cluster that was never restored, recovered or held.
    public static final AgeClock RUNNING = new AgeClock(AgeClockState.getDefaultInstance());

    /// The length of the hold after a restore or a recovery.
    public static final Duration HOLD = Duration.ofDays(1);

    // Retention takes this for no limit, and it still fits a long of nanoseconds.
    private static final Duration CENTURY = Duration.ofDays(100 * 365);

    public static AgeClock of(CatalogueState all) {
        return new AgeClock(all.getRegistry().getAgeClock());
    }

    /// At the time `now`, something with the limit `age` expires if it is older than the result.
    public Duration limit(Duration age, long now) {
        return limit(age, now, now);
    }

    /// The same for an age that is measured up to the time `end`, such as that of the last append.
    /// What lies beyond `now` does not count: a clock that was ahead may have dated that append.
    public Duration limit(Duration age, long end, long now) {
        if (age.compareTo(CENTURY) >= 0) {
            return age;
        }
        if (isHeld(now)) {
            return CENTURY;
        }
        if (end > now) {
            Duration longer = limit(age, now).plusMillis(end - now);
            return longer.compareTo(CENTURY) < 0 ? longer : CENTURY;
        }
        Duration limit = age;
        for (int i = state.getPausesCount() - 1; i >= 0; i--) {
            Pause pause = state.getPauses(i);
            long until = Math.min(end, pause.getUntilMillis());
            if (end - limit.toMillis() < until && pause.getFromMillis() < until) {
                limit = limit.plusMillis(until - pause.getFromMillis());
            }
        }
        return limit;
    }

    /// When time alone next changes the [#limit] of `age`.
    Optional<Instant> nextChange(Duration age, long now) {
        if (age.compareTo(CENTURY) >= 0 || isStopped()) {
            return Optional.empty();
        }
        if (isHeld(now)) {
            return heldUntil(now);
        }
        Optional<Instant> next = Optional.empty();
        long reach = age.toMillis();
        for (Pause pause : state.getPausesList().reversed()) {
            if (pause.getUntilMillis() + reach > now) {
                next = Optional.of(Instant.ofEpochMilli(pause.getUntilMillis() + reach));
            }
            reach += pause.getUntilMillis() - pause.getFromMillis();
        }
        return next;
    }

    public boolean isHeld(long now) {
        return now < state.getHeldUntilMillis() || isStopped();
    }

    /// The end of the hold, if there is one. A stopped clock is about to be [#started].
    public Optional<Instant> heldUntil(long now) {
        return Optional.of(started(now).state.getHeldUntilMillis())
                .filter(until -> until > now)
                .map(Instant::ofEpochMilli);
    }

    /// Whether the cluster has not run since its restore or recovery.
    public boolean isStopped() {
        int count = state.getPausesCount();
        return count > 0 && state.getPauses(count - 1).getUntilMillis() == 0;
    }

    /// The clock that stands from `from` on. If it stands already, the later time counts.
    AgeClock stopped(long from) {
        AgeClockState.Builder next = state.toBuilder();
        int last = state.getPausesCount() - 1;
        if (isStopped()) {
            next.getPausesBuilder(last)
                    .setFromMillis(Math.max(from, state.getPauses(last).getFromMillis()));
        } else {
            long started = last < 0 ? 0 : state.getPauses(last).getUntilMillis();
            next.addPausesBuilder().setFromMillis(Math.max(from, started));
        }
        return new AgeClock(next.build());
    }

    /// The clock that runs from `now` on, with a [#HOLD]. One that runs already stays as it is.
    public AgeClock started(long now) {
        if (!isStopped()) {
            return this;
        }
        AgeClockState.Builder next = state.toBuilder();
        Pause.Builder pause = next.getPausesBuilder(state.getPausesCount() - 1);
        pause.setUntilMillis(Math.max(now, pause.getFromMillis()));
        long until = Math.max(state.getHeldUntilMillis(), now + HOLD.toMillis());
        return new AgeClock(next.setHeldUntilMillis(until).build());
    }

    /// The clock whose hold ends `time` after `now`. A release stores no time, so that it also
    /// counts on a node whose clock is behind.
    public AgeClock heldFor(Duration time, long now) {
        long until = time.isZero() ? 0 : now + time.toMillis();
        return new AgeClock(started(now).state.toBuilder().setHeldUntilMillis(until).build());
    }
}
