package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import proglog.Background;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Calls a leader as its callers do. On a busy machine a test cannot count on a leader to stay.
public final class LeaderCalls {

    private static final int ELECTIONS = 3;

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

    /// Has the node that `leader` finds transfer leadership, and waits until `successor` leads.
    /// Another node may win the election that follows, but not each time.
    public static void transfer(Supplier<Consensus<?>> leader, String successor) {
        for (int elections = 0; !leads(successor, leader.get()); elections++) {
            assertThat(elections).as("elections that %s lost", successor).isLessThan(ELECTIONS);
            long term = leader.get().leadership().term();
            repeat(() -> leader.get().transferLeadership(successor));
            Background.until(() ->
                    leader.get().leadership().term() > term || leads(successor, leader.get()));
        }
    }

    private static boolean leads(String name, Consensus<?> asked) {
        return asked.leadership().leader().map(ClusterNode::name).equals(Optional.of(name));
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
