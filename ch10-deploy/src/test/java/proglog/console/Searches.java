package proglog.console;

import java.time.Duration;
import java.util.concurrent.Callable;
import proglog.Deadline;

/// A [RecordSearch] stops after a second and returns what it has found so far.
final class Searches {

    private Searches() {}

    /// Repeats a search that a busy machine may have cut short.
    static <T> T complete(Callable<T> search) {
        try {
            while (true) {
                Deadline limit = Deadline.after(Duration.ofSeconds(1));
                T found = search.call();
                if (!limit.hasPassed()) {
                    return found;
                }
            }
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }
}
