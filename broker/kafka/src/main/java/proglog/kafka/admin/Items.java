package proglog.kafka.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.ApiError;
import proglog.kafka.protocol.Reauthorization;

/// The items of a request that changes the catalogue. All items are checked and added to a batch
/// before any outcome is asked for, so they share one change. Not thread-safe.
final class Items {

    private final List<Runnable> results = new ArrayList<>();

    /// @param begin checks an item, adds it to the batch, and returns its outcome
    /// @param result gets the error of either step, during [#finish]
    void add(Supplier<Supplier<?>> begin, Consumer<ApiError> result) {
        List<Supplier<?>> outcome = new ArrayList<>(1);
        ApiError early = TopicConfig.attempt(() -> outcome.add(Reauthorization.ofItem(begin)));
        Runnable rest =
                () -> {
                    var _ = outcome.getFirst().get();
                };
        results.add(() -> result.accept(early.isFailure() ? early : TopicConfig.attempt(rest)));
    }

    /// Makes the change, and reports the results in the order of the items.
    void finish() {
        results.forEach(Runnable::run);
    }
}
