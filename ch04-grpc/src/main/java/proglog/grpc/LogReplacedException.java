package proglog.grpc;

import proglog.LogUnavailableException;

/// The servers have another log than the one that this client has used: the cluster was restored
/// from a backup, or made anew. Nothing has happened, and a retry fails too. Offsets that the
/// program holds may name other records now; a new client uses the new log.
public final class LogReplacedException extends LogUnavailableException {

    private static final long serialVersionUID = 1;

    private final boolean isDeleted;

    /// `message` says how the client has noticed it.
    public LogReplacedException(String message) {
        this(message, false);
    }

    LogReplacedException(String message, boolean isDeleted) {
        super(message);
        this.isDeleted = isDeleted;
    }

    /// Whether the client has used a partition, and that partition was deleted.
    public boolean isDeleted() {
        return isDeleted;
    }
}
