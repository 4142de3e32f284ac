package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerNetwork;

/// Keeps connections to all voters, so that a candidate need not connect first. Thread-safe.
public final class VoterConnections implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);
    private static final long KEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final PeerNetwork network;
    private final NodeImpl node;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final Thread keeper = Thread.ofVirtual().name("raft-connections").unstarted(this::keep);

    public VoterConnections(PeerNetwork network, NodeImpl node) {
        this.network = network;
        this.node = node;
    }

    public void start() {
        keeper.start();
    }

    // It polls, because JRaft does not report a new configuration before it is committed, and an
    // unreachable node must be tried again in any case.
    private void keep() {
        while (!isClosed.get()) {
            BackgroundFailures.attempt("raft-connections", this::connect);
            LockSupport.parkNanos(KEEP_NANOS);
        }
    }

    private void connect() {
        node.getCurrentConf().getPeers().stream()
                .filter(this::isOther)
                .forEach(peer -> channel(peer).connect());
    }

    private boolean isOther(PeerId peer) {
        return !peer.equals(node.getServerId());
    }

    private PeerChannel channel(PeerId peer) {
        return network.channel(peer.getEndpoint().toString());
    }

    /// Waits some seconds for a connection to `peer`; returns whether there is one. For virtual
    /// threads.
    public boolean await(PeerId peer) {
        return !isOther(peer)
                || Deadline.after(PATIENCE).poll(POLL_PERIOD, () -> channel(peer).connect());
    }

    @Override
    public void close() {
        isClosed.set(true);
        LockSupport.unpark(keeper);
    }
}
