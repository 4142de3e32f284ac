package proglog.storage;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells which records are too old, even if the system clock was wrong. Thread-safe.
///
/// It follows an [ExpiryClock], such as that of a cluster, as it is. Any other clock it follows as
/// [SteadyTime] says, from the time of the newest record on.
///
/// Append times never decrease, so a clock that was ahead may have left records with a time in the
/// future. Their age is taken from the modification times of the files.
public final class RetentionClock implements ExpiryClock {

    private static final Logger logger = LoggerFactory.getLogger(RetentionClock.class);
    private static final Duration NO_LIMIT = Duration.ofDays(100 * 365);

    private final ExpiryClock clock;

    /// A clock for a log whose last record was appended at `newest`; 1970 when there is none.
    public RetentionClock(InstantSource clock, Instant newest) {
        this(clock, newest, System::nanoTime);
    }

    RetentionClock(InstantSource clock, Instant newest, LongSupplier nanoTime) {
        this.clock = clock instanceof ExpiryClock own ? own : new Steady(clock, newest, nanoTime);
    }

    /// The clock of a `loaded` log. If its newest record is from the future, its file says when it
    /// was written.
    static RetentionClock of(
            InstantSource clock, SegmentedLogConfig config, LogLoader.Loaded loaded) {
        Instant newest = loaded.lastTime();
        if (config.retainAge().compareTo(NO_LIMIT) < 0) {
            Segments segments = loaded.segments();
            Instant written = segments.writtenBy(segments.offsets().next() - 1);
            newest = written.isBefore(newest) ? written : newest;
        }
        return new RetentionClock(clock, newest);
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public Instant reached() {
        return clock.reached();
    }

    /// The clock that dates the records of a log with `config`. Without an age limit, no record is
    /// at risk, and that is the `plain` one.
    InstantSource forAppends(SegmentedLogConfig config, InstantSource plain) {
        return config.retainAge().compareTo(NO_LIMIT) < 0 ? this : plain;
    }

    /// Whether a record is older than `age`. `writtenBy` is the latest time at which it can have
    /// been written, by the modification times of the files.
    public boolean isOlder(Instant appendedAt, Duration age, Supplier<Instant> writtenBy) {
        if (age.compareTo(NO_LIMIT) >= 0) {
            return false;
        }
        Instant now = reached();
        // A file's time is by this machine's clock, which may be the one that is wrong.
        Instant early = appendedAt.minus(SteadyTime.TOLERANCE);
        boolean isFromTheFuture = early.isAfter(now) && early.isAfter(instant());
        Instant written = isFromTheFuture ? writtenBy.get() : appendedAt;
        return Duration.between(written, now).compareTo(age) > 0;
    }

    private static final class Steady implements ExpiryClock {

        private final InstantSource wall;
        private final LongSupplier nanoTime;
        private SteadyTime time; // guarded by this
        private long monotonicMillis; // of that time; guarded by this

        Steady(InstantSource wall, Instant newest, LongSupplier nanoTime) {
            this.wall = wall;
            this.nanoTime = nanoTime;
            this.time =
                    SteadyTime.of(
                            newest.equals(Instant.EPOCH) ? wall.millis() : newest.toEpochMilli());
            this.monotonicMillis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
        }

        @Override
        public synchronized Instant instant() {
            Instant now = read();
            return time.trustedMillis() > now.toEpochMilli() ? trusted() : now;
        }

        @Override
        public synchronized Instant reached() {
            Instant now = read();
            return time.trustedMillis() < now.toEpochMilli() ? trusted() : now;
        }

        private Instant trusted() {
            return Instant.ofEpochMilli(time.trustedMillis());
        }

        private Instant read() {
            Instant now = wall.instant();
            long millis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
            boolean wasOnTrial = time.isOnTrial();
            time = time.after(millis - monotonicMillis, now.toEpochMilli());
            monotonicMillis = millis;
            if (time.isOnTrial() && !wasOnTrial) {
                logger.info(
                        "the clock shows {}, and the last trusted time is {}: retention trusts the"
                                + " clock after an hour",
                        now,
                        trusted());
            }
            return now;
        }
    }
}
