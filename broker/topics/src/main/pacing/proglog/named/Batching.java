package proglog.named;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Makes many replicas take their steps in batches, and a few replicas at once. For the
/// reconciler's thread.
///
/// A replica's next step begins with a pass of the reconciler, and its election with the other
/// nodes' reports. While many replicas lack a leader, passes and reports therefore come less often.
/// The tickets of a batch then share a change of the catalogue, and its votes and first entries
/// share their messages. A report that is not announced still goes out with the next poll.
final class Batching {

    static final int FEW = 8;
    static final Duration MAX_PAUSE = Duration.ofMillis(100);

    private static final Duration PAUSE_PER_LEADERLESS = Duration.ofNanos(250_000);

    private final BooleanSupplier areStepsRunning;
    private boolean hasNews;
    private boolean hasUrgentNews;

    /// @param areStepsRunning whether further replicas are about to be opened or elected
    Batching(BooleanSupplier areStepsRunning) {
        this.areStepsRunning = areStepsRunning;
    }

    /// Notes a change of a replica for which other nodes wait.
    void addNews(boolean isInUse) {
        hasNews = true;
        hasUrgentNews |= isInUse;
    }

    /// Whether the node announces its report now, while so many replicas lack a leader.
    boolean takeNews(int leaderless) {
        boolean isDue = hasUrgentNews || (hasNews && !isGrowing(leaderless));
        hasNews &= !isDue;
        hasUrgentNews = false;
        return isDue;
    }

    /// The least time until the next pass.
    Duration pause(int leaderless) {
        Duration pause = PAUSE_PER_LEADERLESS.multipliedBy(leaderless);
        return isGrowing(leaderless) || pause.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : pause;
    }

    private boolean isGrowing(int leaderless) {
        return leaderless > FEW && areStepsRunning.getAsBoolean();
    }
}
