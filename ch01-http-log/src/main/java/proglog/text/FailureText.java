package proglog.text;

import java.io.EOFException;
import java.net.SocketException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Puts an exception into words for the user of a command. Many of Java's exceptions have no
/// message, or only the name of a file.
public final class FailureText {

    private FailureText() {}

    /// The reason for `failure`, which is never empty.
    public static String of(Throwable failure) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        if (failure instanceof FileSystemException file && file.getFile() != null) {
            return ofFile(file);
        }
        if (message == null || message.isBlank()) {
            if (cause != null) {
                return of(cause);
            }
            return failure instanceof EOFException
                    ? "the input ends too soon"
                    : "unexpected " + failure.getClass().getSimpleName();
        }
        if (cause != null && message.equals(cause.toString())) { // it only wraps its cause
            return of(cause);
        }
        // Of a port that cannot be bound, only the cause says why.
        return cause instanceof SocketException && !message.contains(of(cause))
                ? message + ": " + of(cause)
                : message;
    }

    private static String ofFile(FileSystemException failure) {
        String file = failure.getFile();
        if (failure instanceof NoSuchFileException) {
            return "no file " + file;
        }
        if (failure instanceof AccessDeniedException) {
            return file + ": permission denied";
        }
        if (failure.getReason() != null) {
            return file + ": " + failure.getReason();
        }
        if (failure instanceof FileAlreadyExistsException) {
            return file + ": it exists already";
        }
        if (failure instanceof NotDirectoryException) {
            return file + " is not a directory";
        }
        return failure instanceof DirectoryNotEmptyException
                ? file + " is not empty"
                : file + ": " + failure.getClass().getSimpleName();
    }
}
