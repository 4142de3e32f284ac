package proglog.loadbalance;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.logs.v1.LogInfo;

/// Waits for a new topic for as long as the cluster opens more of its replicas or elects more of
/// its leaders. Their number is limited, and so is the wait. For one thread.
final class CreationWait {

    private final String name;
    private final Supplier<List<LogInfo>> logs;
    private final Duration patience;
    private List<LogInfo> partitions = List.of();
    private long furthest;

    /// @param logs lists all logs
    /// @param patience how long to look for progress after a request has timed out
    CreationWait(String name, Supplier<List<LogInfo>> logs, Duration patience) {
        this.name = name;
        this.logs = logs;
        this.patience = patience;
    }

    /// The result of `request`, which must be idempotent.
    LogInfo await(Supplier<LogInfo> request) {
        while (true) {
            try {
                return request.get();
            } catch (CommitLogException failure) {
                if (furthest == 0 && !(failure instanceof OutcomeUnknownException)) {
                    throw failure;
                }
                if (!advances()) {
                    throw new OutcomeUnknownException(state(failure), failure);
                }
            }
        }
    }

    // One list may show too little, since it leaves out the nodes that respond late.
    private boolean advances() {
        long before = furthest;
        try {
            var unused =
                    Deadline.after(patience)
                            .poll(patience.dividedBy(10), () -> look() > before || furthest == 0);
        } catch (CommitLogException unreachable) {
            return false;
        }
        return furthest > before;
    }

    private long look() {
        String topic = topic(name);
        partitions = logs.get().stream().filter(log -> topic(log.getName()).equals(topic)).toList();
        long open =
                partitions.stream()
                        .flatMap(log -> log.getCopiesList().stream())
                        .filter(copy -> copy.getProblem().isEmpty())
                        .count();
        furthest = Math.max(furthest, partitions.size() + open + led());
        return furthest;
    }

    private long led() {
        return partitions.stream().filter(log -> !log.getLeader().isEmpty()).count();
    }

    private static String topic(String log) {
        return log.replaceFirst(":\\d+$", "");
    }

    private String state(CommitLogException failure) {
        return partitions.stream().noneMatch(log -> log.getName().equals(name))
                ? "the creation of '%s' is not confirmed: %s".formatted(name, failure.getMessage())
                : "'%s' is created, but only %s of its %s partitions have a leader so far; the nodes keep trying"
                        .formatted(name, led(), partitions.size());
    }
}
