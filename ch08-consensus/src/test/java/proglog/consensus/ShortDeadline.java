package proglog.consensus;

import java.time.Duration;
import java.util.function.Function;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// Lets a deadline pass during a call. On a busy machine, a short deadline may pass before the call
/// begins. That call has done nothing, so it is made again with more time.
final class ShortDeadline {

    private ShortDeadline() {}

    static <T> T call(Duration timeout, Function<Deadline, T> call) {
        Deadline deadline = Deadline.after(timeout);
        try {
            return call.apply(deadline);
        } catch (LogUnavailableException failure) {
            boolean hasNotBegun =
                    deadline.hasPassed()
                            && "the deadline passed before the append began"
                                    .equals(failure.getMessage());
            if (!hasNotBegun || timeout.toSeconds() > 0) {
                throw failure;
            }
            return call(timeout.multipliedBy(4), call);
        }
    }
}
