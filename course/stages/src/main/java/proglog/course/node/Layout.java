package proglog.course.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.HostPort;
import proglog.consensus.ClusterNode;
import proglog.consensus.EngineKind;
import proglog.course.Engines;

/// The ports and files of a cluster on this machine. Immutable.
///
/// @param folder has the certificates, and a folder and a log file for each node
record Layout(EngineKind engine, Path folder, List<ClusterNode> nodes) {

    static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int PORTS_PER_NODE = 10;
    private static final int RAFT_AFTER_RPC = 2;

    /// `size` nodes with the ports of `./proglog up`: clients call `port`, `port + 10`, and so on.
    static Layout from(int port, int size, EngineKind engine, Path folder) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int rpc = port + i * PORTS_PER_NODE;
            nodes.add(new ClusterNode(NAMES.get(i), address(rpc + RAFT_AFTER_RPC), address(rpc)));
        }
        return new Layout(engine, folder, List.copyOf(nodes));
    }

    private static String address(int port) {
        return HOST.getHostAddress() + ":" + port;
    }

    /// Three nodes on ports that are free now.
    static Layout onFreePorts(EngineKind engine, Path folder) {
        return new Layout(engine, folder, Engines.localNodes(NAMES.toArray(String[]::new)));
    }

    static Path certs(Path folder) {
        return folder.resolve("certs");
    }

    /// The UDP port with the number of the node's TCP port for Raft.
    int gossipPort(ClusterNode node) {
        return port(node.raftAddress());
    }

    /// The file with what `node` prints.
    Path output(ClusterNode node) {
        return folder.resolve(node.name() + ".log");
    }

    /// Throws if another program has one of the ports, so that no node talks to a stranger.
    void requireFreePorts() throws IOException {
        for (ClusterNode node : nodes) {
            for (int port : List.of(port(node.rpcAddress()), port(node.raftAddress()))) {
                if (!isFree(new InetSocketAddress(HOST, port)) || !isFreeForUdp(port)) {
                    throw new IOException(
                            "port %s is in use: stop its program, or set PROGLOG_PORT"
                                    .formatted(port));
                }
            }
        }
    }

    static int port(String address) {
        return HostPort.parse(address).port();
    }

    static boolean isFree(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static boolean isFreeForUdp(int port) {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(HOST, port))) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }
}
