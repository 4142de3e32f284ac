package proglog.cli.terminal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import proglog.topics.v1.Hold;

/// What the commands say about a hold on deletion by age.
public final class HoldText {

    private HoldText() {}

    /// Empty if there is no hold.
    public static Optional<String> of(Hold hold) {
        Instant until = Instant.ofEpochMilli(hold.getUntilMillis()).truncatedTo(ChronoUnit.SECONDS);
        return Optional.of("retention and all other deletion by age wait until " + until)
                .filter(_ -> hold.getUntilMillis() != 0);
    }
}
