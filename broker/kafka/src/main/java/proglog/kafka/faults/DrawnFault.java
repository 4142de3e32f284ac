package proglog.kafka.faults;

import java.util.Locale;

/// A fault of production that a correct application survives.
public enum DrawnFault {
    REDELIVERY(
            "commits",
            "rejected commit, and the member is removed",
            "The consumer rejoins, and gets all records since the last commit again. A commit may"
                    + " throw CommitFailedException, and processing a record twice must do no"
                    + " harm."),
    LOST_ACK(
            "writes and commits",
            "lost response",
            "The client sends the request again. Without enable.idempotence=true, or if the"
                    + " application repeats a send itself, the topic gets the records twice."),
    REBALANCE(
            "commits and heartbeats",
            "rebalance",
            "The consumers lose their partitions for up to heartbeat.interval.ms, and get the"
                    + " uncommitted records again. A commit may throw"
                    + " RebalanceInProgressException, and the next poll goes on."),
    DISCONNECT(
            "writes and fetches",
            "disconnect",
            "The client connects again, and repeats the request. A producer with retries=0 fails"
                    + " the send, and the application must notice that.");

    final String requests;
    final String action;
    final String meaning;

    DrawnFault(String requests, String action, String meaning) {
        this.requests = requests;
        this.action = action;
        this.meaning = meaning;
    }

    /// Its name in a [DrawPlan].
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
