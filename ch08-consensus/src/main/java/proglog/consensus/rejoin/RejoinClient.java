package proglog.consensus.rejoin;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.background.BackgroundThread;
import proglog.consensus.ClusterIdentity;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.discovery.Membership;

/// Asks all members until the leader lets this node rejoin with its empty disk, and lifts its fence
/// then. Runs on a thread of its own.
final class RejoinClient {

    private static final Logger logger = LoggerFactory.getLogger(RejoinClient.class);
    private static final Duration ASK_PERIOD = Duration.ofMillis(100);
    private static final Duration LIFT_PERIOD = Duration.ofSeconds(1);
    private static final Duration QUIET = Duration.ofSeconds(20);

    private final ClusterNode self;
    private final Membership members;
    private final PeerNetwork network;
    private final Fence fence;
    private final NodeIdentity identity;

    private RejoinClient(
            ClusterNode self,
            Membership members,
            PeerNetwork network,
            Fence fence,
            NodeIdentity identity) {
        this.self = self;
        this.members = members;
        this.network = network;
        this.fence = fence;
        this.identity = identity;
    }

    /// Starts the thread, which the caller closes.
    static BackgroundThread start(
            ClusterNode self,
            Membership members,
            PeerNetwork network,
            Fence fence,
            NodeIdentity identity) {
        return BackgroundThread.start(
                "rejoin", new RejoinClient(self, members, network, fence, identity)::run);
    }

    private void run() throws InterruptedException {
        awaitAdmission();
        liftFence();
        logger.info("{} rejoined its cluster with an empty disk", self.name());
    }

    private void awaitAdmission() throws InterruptedException {
        Deadline quiet = Deadline.after(QUIET);
        boolean isLogged = false;
        while (!isAdmitted()) {
            if (!isLogged && quiet.hasPassed()) {
                isLogged = true;
                logger.warn(
                        "{} has an empty disk, and no leader has let it rejoin yet; if a"
                                + " majority of the cluster's nodes is permanently lost, see"
                                + " ./proglog recover",
                        self.name());
            }
            Thread.sleep(ASK_PERIOD);
        }
    }

    // The admission of one cluster says nothing about the vote that the node has had in another.
    private boolean isAdmitted() {
        ClusterIdentity asking = identity.current();
        return RejoinCall.isAdmitted(self, members, network) && identity.settle(asking);
    }

    // An operator can repair what keeps the marker from being deleted.
    private void liftFence() throws InterruptedException {
        boolean isLogged = false;
        while (!fence.isLifted()) {
            try {
                identity.store();
                fence.lift();
            } catch (IOException failure) {
                if (!isLogged) {
                    isLogged = true;
                    logger.error(
                            "{} may rejoin its cluster, but stays fenced until {} can be"
                                    + " deleted: {}",
                            self.name(),
                            fence.marker(),
                            failure.toString());
                }
                Thread.sleep(LIFT_PERIOD);
            }
        }
    }
}
