package proglog.consensus.rejoin;

import io.grpc.BindableService;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.background.BackgroundThread;
import proglog.consensus.ClusterIdentity;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.PeerNetwork;
import proglog.discovery.AtomixMembership;
import proglog.discovery.ClusterChoice;
import proglog.discovery.Membership;

/// Keeps a node with an empty disk from voting until its cluster has removed its former vote. Thread-safe; one thread calls the methods in their order.
///
/// A voter has promised what only its disk knows: its vote in each term, and the entries it has
/// acknowledged. Without the disk it could vote twice in a term, or elect a leader that lacks an
/// acknowledged record.
///
///     node 0, disk empty      leader                    other voters
///          | ASK ------------->|                              |
///          |                   | do I still lead? (barrier) ->|
///          |                   | remove node 0 -------------->|  committed by a majority of
///          |<------- ADMITTED  |                              |  the others
///          | lifts its fence   |                              |
///          |<---- TAKES_PART   |                              |
///          | true ------------>| entries, then a new vote     |
public final class Rejoin implements AutoCloseable {

    /// The gossip tag of a node that has started with an empty disk and may bootstrap a cluster.
    public static final String BOOTSTRAP_TAG = "bootstrap";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ClusterNode self;
    private final PeerNetwork network;
    private final Fence fence;
    private final NodeIdentity identity;
    private volatile Optional<Membership> membership = Optional.empty(); // set once, by start
    private Optional<BackgroundThread> client =
            Optional.empty(); // by the thread of start and close

    private Rejoin(ClusterNode self, PeerNetwork network, Fence fence, NodeIdentity identity) {
        this.self = self;
        this.network = network;
        this.fence = fence;
        this.identity = identity;
    }

    /// Fences the node `self`, which keeps everything in `directory`: its `network`, which is not
    /// started yet, rejects Raft's calls until [#begin] or later.
    public static Rejoin fence(ClusterNode self, Path directory, PeerNetwork network) {
        Fence fence = new Fence(directory);
        network.intercept(fence);
        network.admitLinksIf(fence::isLifted);
        return new Rejoin(self, network, fence, new NodeIdentity(directory, network));
    }

    /// Gives the network the node's [ClusterIdentity], and returns the same for its gossip. With an
    /// empty disk the node adopts that of the cluster which it joins.
    ///
    /// @param clusterId that of its gossip
    /// @param wasMember whether it has files of a cluster, even if its disk counts as empty
    public ClusterChoice identify(String clusterId, boolean wasMember) throws IOException {
        identity.load(clusterId, !wasMember && fence.isDiskEmpty());
        return identity;
    }

    /// Marks `directory` as an empty disk, durably, whatever files it has.
    public static void markEmpty(Path directory) throws IOException {
        new Fence(directory).mark();
    }

    /// Asks `members` once whether the leader lets `self` rejoin with an empty disk.
    public static boolean isAdmitted(ClusterNode self, Membership members, PeerNetwork network) {
        return RejoinCall.isAdmitted(self, members, network);
    }

    /// Whether the node's disk holds no state that its cluster counts on.
    public boolean isDiskEmpty() throws IOException {
        return fence.isDiskEmpty();
    }

    /// Whether the node may bootstrap a cluster: all its seeds respond, and no member is in a
    /// cluster. It waits for the seeds.
    ///
    /// @param expected how many nodes must be there at least
    public boolean mayBootstrap(AtomixMembership gossip, int expected) throws IOException {
        BootstrapCheck check =
                new BootstrapCheck(
                        self.name(),
                        gossip::members,
                        gossip::silentSeeds,
                        address -> RejoinCall.ask(network.channel(address), self),
                        expected,
                        PATIENCE);
        try {
            // A node that has heard of a restored cluster must not begin a second one.
            return check.mayBootstrap() && identity.settle(ClusterIdentity.NONE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while it looked for its cluster");
        }
    }

    /// Lifts the fence, unless the disk is empty and the node bootstraps no cluster. Comes before
    /// anything else is written to the disk.
    public void begin(boolean bootstraps) throws IOException {
        if (fence.isDiskEmpty() && !bootstraps) {
            fence.mark();
        } else {
            var _ = identity.settle(identity.current()); // nobody has been met, or it is settled
            fence.lift();
        }
    }

    /// What this node offers to others that have an empty disk.
    public BindableService service(Consensus<?> consensus) {
        return new RejoinService(
                self.name(),
                consensus,
                fence,
                () -> membership.map(Membership::members).orElse(List.of()));
    }

    /// Whether `node` is free to vote. The response may take some seconds.
    public boolean takesPart(ClusterNode node) {
        return RejoinCall.takesPart(network.channel(node.raftAddress()));
    }

    /// Lets `members` rejoin from now on, and asks them to let this node rejoin if it is fenced.
    public void start(Membership members) {
        membership = Optional.of(members);
        if (!fence.isLifted()) {
            client = Optional.of(RejoinClient.start(self, members, network, fence, identity));
        }
    }

    @Override
    public void close() {
        client.ifPresent(BackgroundThread::close);
    }
}
