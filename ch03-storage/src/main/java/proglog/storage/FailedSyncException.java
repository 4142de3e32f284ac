package proglog.storage;

import java.io.IOException;

/// A sync failed. It is unknown what is on the disk, and another sync would not tell.
///
/// Only for use in this package: the log is then closed for writing.
final class FailedSyncException extends IOException {

    private static final long serialVersionUID = 1;

    /// A sync of a file or a directory.
    @FunctionalInterface
    interface Sync {
        void run() throws IOException;
    }

    private FailedSyncException(IOException cause) {
        super(cause.getMessage(), cause);
    }

    /// Runs `sync`, and throws its failure as this exception, so that it differs from other
    /// failures.
    static void orFail(Sync sync) throws FailedSyncException {
        try {
            sync.run();
        } catch (IOException e) {
            throw new FailedSyncException(e);
        }
    }
}
