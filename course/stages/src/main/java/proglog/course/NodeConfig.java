package proglog.course;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import proglog.HostPort;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;

/// What a node is given. Immutable.
///
/// @param self its name, its address for Raft and its address for clients
/// @param folder where it keeps all its files; may be missing
/// @param isFounder whether it is the one node that begins the cluster, as its only voter
/// @param gossipPort its UDP port
/// @param seeds the gossip addresses of other nodes, which need not be running
/// @param grace how long a stopping node waits for the calls that it has accepted
/// @param engine starts Raft
public record NodeConfig(
        ClusterNode self,
        Path folder,
        boolean isFounder,
        int gossipPort,
        List<InetSocketAddress> seeds,
        Duration grace,
        Engine engine) {

    /// [Engines#start], with the kind of engine and the certificates chosen.
    @FunctionalInterface
    public interface Engine {

        /// Starts Raft below `machine`. The caller closes the result.
        Consensus<Long> start(ConsensusConfig config, StateMachine<Long> machine)
                throws IOException;
    }

    public NodeConfig {
        seeds = List.copyOf(seeds);
    }

    /// Where the node listens for clients: `self.rpcAddress()` in the form that a server takes.
    public InetSocketAddress rpcSocket() {
        HostPort address = HostPort.parse(self.rpcAddress());
        return new InetSocketAddress(address.host(), address.port());
    }
}
