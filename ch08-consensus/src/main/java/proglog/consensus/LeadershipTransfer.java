package proglog.consensus;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// Transfers leadership before a node stops, so that appends need not wait for an election.
public final class LeadershipTransfer {

    private static final Logger logger = LoggerFactory.getLogger(LeadershipTransfer.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private LeadershipTransfer() {}

    /// Transfers leadership from the node `self`, if it leads, to the voter with the least lag. A
    /// voter that cannot take over now, because it is down or the voters are being changed, is
    /// tried again after the others.
    public static void of(Consensus<?> consensus, String self) {
        Deadline deadline = Deadline.after(TIMEOUT);
        Set<String> tried = new HashSet<>();
        while (!isOver(consensus, self, tried, deadline)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static boolean isOver(
            Consensus<?> consensus, String self, Set<String> tried, Deadline deadline) {
        Optional<String> successor = successor(consensus.stats().lag(), self, tried);
        if (!consensus.leadership().isSelf() || successor.isEmpty()) {
            return true;
        }
        tried.add(successor.get());
        try {
            deadline.await(consensus.transferLeadership(successor.get()));
            logger.info("transferred leadership to {}", successor.get());
            return true;
        } catch (CommitLogException failure) {
            if (failure instanceof LogUnavailableException && !deadline.hasPassed()) {
                return Thread.currentThread().isInterrupted();
            }
            logger.warn(
                    "could not transfer leadership to {}: {}",
                    successor.get(),
                    failure.getMessage());
            return true;
        }
    }

    private static Optional<String> successor(
            Map<String, Long> lag, String self, Set<String> tried) {
        return lag.entrySet().stream()
                .filter(node -> !node.getKey().equals(self))
                .min(
                        Comparator.comparing((Map.Entry<String, Long> node) ->
                                        tried.contains(node.getKey()))
                                .thenComparing(Map.Entry::getValue))
                .map(Map.Entry::getKey);
    }
}
