package proglog.topics.decisions;

/// A check of the simulator has failed.
final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final long subject;

    /// @param subject the id of the partition, or [Story#CLUSTER]
    Violation(long subject, String message) {
        super(message);
        this.subject = subject;
    }

    long subject() {
        return subject;
    }
}
