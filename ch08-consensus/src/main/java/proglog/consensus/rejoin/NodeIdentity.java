package proglog.consensus.rejoin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.consensus.ClusterIdentity;
import proglog.consensus.PeerNetwork;
import proglog.discovery.ClusterChoice;

/// The [ClusterIdentity] with which a node gossips and calls. Thread-safe.
///
/// A node with data keeps its identity. A node with an empty disk adopts the latest one that it
/// meets, until a leader admits it. So it follows a restore even while it also reaches nodes of the
/// former cluster.
final class NodeIdentity implements ClusterChoice {

    private static final Logger logger = LoggerFactory.getLogger(NodeIdentity.class);

    private final Path directory;
    private final PeerNetwork network;
    private volatile ClusterIdentity current = ClusterIdentity.NONE; // written under this
    private volatile String name = ""; // the cluster id of its gossip; the same
    private boolean mayChange; // guarded by this

    NodeIdentity(Path directory, PeerNetwork network) {
        this.directory = directory;
        this.network = network;
    }

    /// Reads the stored identity. A node that `isNew` and has none may adopt one.
    synchronized void load(String clusterId, boolean isNew) throws IOException {
        name = clusterId;
        ClusterIdentity stored = ClusterIdentity.read(directory);
        mayChange = isNew && stored.equals(ClusterIdentity.NONE);
        if (!stored.equals(ClusterIdentity.NONE)) {
            adopt(stored);
        }
    }

    private void adopt(ClusterIdentity identity) {
        network.identify(identity);
        current = identity;
        logger.info("this node belongs to the cluster {}", clusterId());
    }

    ClusterIdentity current() {
        return current;
    }

    @Override
    public String clusterId() {
        return current.qualify(name);
    }

    @Override
    public synchronized boolean meet(String otherId) {
        Optional<ClusterIdentity> other = ClusterIdentity.in(otherId, name);
        other.filter(one -> mayChange && one.isLaterThan(current)).ifPresent(this::adopt);
        return other.isPresent();
    }

    /// Makes `expected` final, and returns true, unless the node has another identity by now.
    synchronized boolean settle(ClusterIdentity expected) {
        boolean isExpected = current.equals(expected);
        mayChange &= !isExpected;
        return isExpected;
    }

    /// Stores the final identity, which must precede the node's first vote.
    void store() throws IOException {
        current.write(directory);
    }
}
