package proglog.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import proglog.HostPort;
import proglog.text.FailureText;
import proglog.text.VisibleText;

/// Turns an exception into a one-line message.
public final class StartFailure {

    private StartFailure() {}

    /// The message, to be printed after `proglog: `.
    public static String reason(Throwable failure) {
        return VisibleText.line(FailureText.of(failure).strip());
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
