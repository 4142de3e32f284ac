package proglog.cli.dev;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import proglog.FreePorts;
import proglog.agent.Configuration;
import proglog.agent.DevNode;
import proglog.agent.Setting;
import proglog.cli.dev.DevSettings.Listener;
import proglog.cli.node.LocalNode;
import proglog.grpc.Parts;
import proglog.kafka.DevListener;
import proglog.kafka.faults.FaultConfig;
import proglog.security.MutualTls;

/// The settings and the ports with which a development node is to start. The port 0 stands for a
/// free one. Immutable.
///
/// @param flags the node's settings, but for its name, its directory and its addresses
/// @param variables the node's settings that the environment gives
/// @param clusterId what Kafka's clients are told
/// @param rpcPort the port for commands
/// @param mayMove whether a free port will do if `rpcPort` is taken
record DevPlan(
        Map<Setting, String> flags,
        Map<String, String> variables,
        String clusterId,
        DevAddresses addresses,
        List<Listener> listeners,
        FaultConfig faults,
        int rpcPort,
        boolean mayMove) {

    /// The console's port is this much higher than the port for commands.
    static final int ADMIN_OFFSET = 3;

    static final String CLUSTER_ID = "dev";

    private static final int ATTEMPTS = 5;

    /// A node that serves, and the ports that it has bound.
    record Running(DevNode.Started node, List<Listener> listeners, int rpcPort) {}

    /// Fails unless the node can listen on the ports that it must have.
    ///
    /// @param option what changes the ports for Kafka's clients
    void requireFree(String option) throws IOException {
        for (DevListener socket : sockets(listeners)) {
            DevAddresses.requireFree(socket.bind(), option);
        }
        if (!mayMove && rpcPort != 0) {
            for (int port : List.of(rpcPort, rpcPort + ADMIN_OFFSET)) {
                DevAddresses.requireFree(
                        new InetSocketAddress(addresses.bind(), port), "--rpc-port or --bind-addr");
            }
        }
    }

    /// Starts the node on `data`, and adds what it opens to `parts`. Another program may take a
    /// free port before the node has bound it, and the node then starts again on other ports.
    Running start(Path data, CompletableFuture<MutualTls> peer, Parts parts) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Parts node = parts.add(new Parts(), Parts::close);
            try {
                return start(attempt > 1 && mayMove ? 0 : rpcPort, data, peer, node);
            } catch (IOException failure) {
                node.close();
                if (attempt == ATTEMPTS || !isOfBinding(failure)) {
                    throw failure;
                }
            }
        }
    }

    private static boolean isOfBinding(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(BindException.class::isInstance);
    }

    // All free ports come from one row, so no two of them are the same. They lie below the ports
    // that the system assigns, so a node that restarts finds its own still free.
    private Running start(int wanted, Path data, CompletableFuture<MutualTls> peer, Parts parts)
            throws IOException {
        List<Integer> row = new ArrayList<>(FreePorts.row(ADMIN_OFFSET + listeners.size()));
        int rpc = wanted == 0 ? row.getFirst() : wanted;
        row.remove(/* index */ ADMIN_OFFSET);
        Iterator<Integer> free = row.listIterator(1);

        Map<Setting, String> all = new EnumMap<>(flags);
        all.put(Setting.NODE_NAME, DevCommand.NODE);
        all.put(Setting.CLUSTER_ID, CLUSTER_ID);
        all.put(Setting.BOOTSTRAP, "true");
        all.put(Setting.DATA_DIR, data.toString());
        all.put(Setting.BIND_ADDR, addresses.bind().getHostAddress());
        all.put(Setting.ADVERTISE_ADDR, LocalNode.HOST);
        all.put(Setting.ADVERTISE_RPC_ADDR, addresses.local(rpc).toString());
        all.put(Setting.ADVERTISE_ADMIN_ADDR, addresses.local(rpc + ADMIN_OFFSET).toString());
        all.put(Setting.RPC_PORT, String.valueOf(rpc));
        all.put(Setting.ADMIN_PORT, String.valueOf(rpc + ADMIN_OFFSET));
        all.put(Setting.RAFT_PORT, String.valueOf(free.next()));
        List<Listener> bound =
                listeners.stream().map(one -> one.port() == 0 ? one.on(free.next()) : one).toList();

        Configuration settings = Configuration.withoutFile(all, variables);
        return new Running(
                DevNode.start(settings, peer, sockets(bound), faults, clusterId, parts),
                bound,
                rpc);
    }

    private List<DevListener> sockets(List<Listener> all) throws IOException {
        List<DevListener> sockets = new ArrayList<>();
        for (Listener listener : all) {
            sockets.addAll(addresses.sockets(listener));
        }
        return sockets;
    }
}
