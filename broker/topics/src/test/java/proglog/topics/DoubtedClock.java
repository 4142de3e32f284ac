package proglog.topics;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import proglog.storage.ExpiryClock;

/// A clock that shows the time of `wall`, of which the last `doubt` is not reached for sure.
public record DoubtedClock(InstantSource wall, Supplier<Duration> doubt) implements ExpiryClock {

    @Override
    public Instant instant() {
        return wall.instant();
    }

    @Override
    public Instant reached() {
        return wall.instant().minus(doubt.get());
    }
}
