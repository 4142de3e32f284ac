package proglog.course;

import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.PeerNetwork;

/// An engine that closes its network with itself. For many threads.
final class NetworkedConsensus<R> extends ForwardingRaft<R> {

    private final PeerNetwork network;

    NetworkedConsensus(Consensus<R> engine, PeerNetwork network) {
        super(engine);
        this.network = network;
    }

    @Override
    public void close() {
        network.close();
        super.close();
    }

    // After a restart an engine knows its voters before it has read their addresses for clients.
    // A reader's server would hand out the empty address, so such a voter is left out until then.
    @Override
    public List<ClusterNode> nodes() {
        return super.nodes().stream().filter(node -> !node.rpcAddress().isEmpty()).toList();
    }
}
