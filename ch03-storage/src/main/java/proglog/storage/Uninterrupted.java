package proglog.storage;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;

/// Runs file operations that an interrupt of the thread would break off, and repeats them if it
/// did.
///
/// Afterwards the thread is still interrupted.
final class Uninterrupted {

    private Uninterrupted() {}

    /// An operation that opens the files it uses, so that it can be repeated.
    @FunctionalInterface
    interface Operation<T> {
        T run() throws IOException;
    }

    static <T> T run(Operation<T> operation) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return operation.run();
                } catch (ClosedByInterruptException _) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
