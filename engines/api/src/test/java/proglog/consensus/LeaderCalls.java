package proglog.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import proglog.Background;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Calls a leader as its callers do. On a busy machine a test cannot count on a leader to stay.
public final class LeaderCalls {

    private LeaderCalls() {}

    /// Repeats `call`, which looks for the leader itself, until it succeeds. Returns how often it
    /// failed. Only a failure that tells a caller to try again is repeated.
    public static int repeat(Supplier<CompletableFuture<?>> call) {
        List<Throwable> failures = new ArrayList<>();
        try {
            Background.until(() -> succeeds(call.get(), failures));
        } catch (AssertionError late) {
            if (!failures.isEmpty()) {
                late.addSuppressed(failures.getLast());
            }
            throw late;
        }
        return failures.size();
    }

    private static boolean succeeds(CompletableFuture<?> answer, List<Throwable> failures) {
        var _ = TestNode.get(answer.handle((_, _) -> true)); // fails if no answer comes
        try {
            answer.join();
            return true;
        } catch (CompletionException failure) {
            Throwable cause = failure.getCause();
            if (cause instanceof LogUnavailableException
                    || cause instanceof OutcomeUnknownException) {
                failures.add(cause);
                return false;
            }
            throw failure;
        }
    }
}
