package proglog.kafka.network;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.ApiError;
import proglog.kafka.protocol.Reauthorization;
import proglog.loadbalance.FanOut;

/// The parts of a request that each wait for a majority: one for each partition, group or
/// transaction. A [FanOut] lets them wait together, and each has an error of its own. For the
/// connection's thread.
public final class RequestParts {

    private static final FanOut WAITS = FanOut.CALLS.atMost(64); // cheaper than calls

    private final Function<Runnable, ApiError> errors;
    private final List<Supplier<Runnable>> parts = new ArrayList<>();

    /// @param errors runs its argument, and translates a failure
    public RequestParts(Function<Runnable, ApiError> errors) {
        this.errors = errors;
    }

    /// Adds `work`, which may run on any thread, and whose error or success goes to `outcome`.
    public void add(Runnable work, Consumer<ApiError> outcome) {
        addInTwoSteps(
                () -> {
                    work.run();
                    return () -> {};
                },
                outcome);
    }

    /// The same, but `work` returns a second step, which runs on the connection's thread. Reads of
    /// records belong there, so that one request takes at most one CPU for them.
    public void addInTwoSteps(Supplier<Runnable> work, Consumer<ApiError> outcome) {
        Supplier<Runnable> authorized = Reauthorization.onAnyThread(work);
        parts.add(() -> {
            Runnable rest = attempt(authorized);
            return () -> outcome.accept(errors.apply(rest));
        });
    }

    // Only the connection's thread can report a rejection to the server log.
    private static Runnable attempt(Supplier<Runnable> work) {
        try {
            return work.get();
        } catch (RuntimeException failure) {
            return () -> {
                throw failure;
            };
        }
    }

    /// Runs all parts, and passes on their outcomes in the order in which they were added.
    public void run() {
        if (parts.size() == 1) {
            parts.getFirst().get().run();
        } else {
            WAITS.forEach(parts, Supplier::get, Runnable::run);
        }
    }
}
