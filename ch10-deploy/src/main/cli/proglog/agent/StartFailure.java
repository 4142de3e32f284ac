package proglog.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import proglog.HostPort;

/// Turns an exception into a one-line message.
public final class StartFailure {

    private StartFailure() {}

    /// The message, to be printed after `proglog: `.
    public static String reason(Throwable failure) {
        return switch (failure) {
            case NoSuchFileException missing -> "no file " + missing.getFile();
            case AccessDeniedException denied -> denied.getFile() + ": permission denied";
            case FileSystemException other when other.getReason() != null ->
                    "%s: %s".formatted(other.getFile(), other.getReason());
            // A port in use; the messages of other exceptions are complete.
            case Throwable other when other.getCause() instanceof SocketException taken ->
                    other.getMessage() + ": " + taken.getMessage();
            case Throwable other ->
                    String.valueOf(other.getMessage()).lines().findFirst().orElse("");
        };
    }

    // A node opens the port for clients last. Without this check it would join the cluster, perhaps
    // win an election, and only then find that it cannot run.
    static void requireFree(InetSocketAddress address) throws IOException {
        try (ServerSocketChannel probe = ServerSocketChannel.open()) {
            probe.bind(address);
        } catch (IOException failure) {
            throw new IOException("cannot listen on " + HostPort.of(address), failure);
        }
    }
}
