package proglog.grpc;

import proglog.LogUnavailableException;

/// The server's ACL does not permit the call. Nothing has happened; a retry fails too, until the
/// list is changed.
public final class NotPermittedException extends LogUnavailableException {

    private static final long serialVersionUID = 1;

    /// `message` names the subject and the action.
    public NotPermittedException(String message, Throwable cause) {
        super(message, cause);
    }
}
