package proglog.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import proglog.Background;
import proglog.Deadline;

/// A [RecordSearch] stops after a second and returns what it has found so far.
final class Searches {

    private Searches() {}

    /// Repeats a search that a busy machine may have cut short.
    static <T> T complete(Callable<T> search) {
        List<T> results = new ArrayList<>();
        Background.until(() -> {
            Deadline limit = Deadline.after(Duration.ofSeconds(1));
            try {
                results.add(search.call());
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
            return !limit.hasPassed();
        });
        return results.getLast();
    }
}
