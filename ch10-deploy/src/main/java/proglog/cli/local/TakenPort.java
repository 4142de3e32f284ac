package proglog.cli.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.cli.node.ListeningProcess;
import proglog.cli.node.LocalNode;

/// A port that a node needs, but another process uses. Immutable.
///
/// @param node the node
/// @param port the port
/// @param purpose what the node uses it for
record TakenPort(LocalNode node, int port, String purpose) {

    /// The first port of `nodes` that is in use.
    static Optional<TakenPort> findAll(List<LocalNode> nodes) {
        for (LocalNode node : nodes) {
            for (Map.Entry<Integer, String> each : node.ports().entrySet()) {
                if (!isFree(each.getKey())) {
                    return Optional.of(new TakenPort(node, each.getKey(), each.getValue()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// The error message: the port, the process that uses it if known, and what to do.
    String message() {
        String holder =
                ListeningProcess.of(port)
                        .map(ListeningProcess::text)
                        .orElse("see `lsof -i :%s`".formatted(port));
        return "port %s, for %s of %s, is taken: %s; stop that process, or choose other ports with PROGLOG_PORT"
                .formatted(port, purpose, node.name(), holder);
    }
}
