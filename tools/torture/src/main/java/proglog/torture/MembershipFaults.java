package proglog.torture;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import proglog.torture.progress.Patience;

/// Faults in which nodes join, leave or restart on request. For many threads.
final class MembershipFaults {

    private final ClusterObserver observer;
    private final RecoveryWatch recovery;
    private final Sickness sickness;
    private final Patience patience;
    private final ViolationLog violations;

    MembershipFaults(
            ClusterObserver observer,
            RecoveryWatch recovery,
            Sickness sickness,
            Patience patience,
            ViolationLog violations) {
        this.observer = observer;
        this.recovery = recovery;
        this.sickness = sickness;
        this.patience = patience;
        this.violations = violations;
    }

    /// Restarts the nodes one after the other.
    void rollingRestart(List<TortureNode> nodes, Fault fault)
            throws IOException, InterruptedException {
        for (TortureNode node : nodes) {
            sickness.begins(node.name());
            stop(node);
            node.start();
            if (observer.awaitCaughtUp(node)) {
                sickness.ends(node.name());
            }
            Thread.sleep(fault.hold().dividedBy(nodes.size()));
        }
    }

    /// The spare node joins with an empty disk, and leaves.
    void joinAndLeave(TortureNode spare, Fault fault) throws IOException, InterruptedException {
        fault.hold(
                () -> {
                    spare.start(NodeStarter.Mode.JOIN_TEMPORARILY);
                    if (!observer.awaitVoter(spare, true) || !observer.awaitCaughtUp(spare)) {
                        violations.addTimeout(
                                "a node that joins gets a vote and the log", spare, fault);
                    }
                },
                () -> {
                    stop(spare);
                    if (!observer.awaitVoter(spare, false)) {
                        violations.addTimeout(
                                "a node that leaves is removed from the voters", spare, fault);
                    }
                    spare.disk().wipe();
                });
    }

    /// `node` leaves, and joins again with an empty disk.
    void replaceDisk(TortureNode node, Fault fault) throws IOException, InterruptedException {
        stop(node);
        node.start(NodeStarter.Mode.JOIN_TEMPORARILY);
        observer.awaitCaughtUp(node);
        stop(node);
        if (observer.awaitVoter(node, false)) {
            node.disk().wipe(); // only after it lost its vote: a voter must not forget its state
        } else {
            violations.addTimeout("a node that leaves is removed from the voters", node, fault);
        }
        node.start();
    }

    /// Gives one node after the other an empty disk. As an operator's script, it waits for the
    /// readiness probes, and does not look at the replicas.
    void replaceAllDisks(List<TortureNode> nodes, Random random, Fault fault)
            throws IOException, InterruptedException {
        for (TortureNode node : nodes) {
            sickness.begins(node.name());
            if (random.nextBoolean()) {
                stop(node);
            } else {
                node.kill();
            }
            node.disk().wipe();
            node.start();
            if (!recovery.measure("fault %s, the empty disk of %s".formatted(fault, node))) {
                return;
            }
            sickness.ends(node.name());
        }
    }

    /// Gives `emptied` an empty disk, and restarts `other` once `emptied` has begun to rejoin.
    void loseDiskAndRestart(TortureNode emptied, TortureNode other, Fault fault)
            throws IOException, InterruptedException {
        sickness.begins(emptied.name());
        emptied.kill();
        emptied.disk().wipe();
        emptied.start();
        observer.awaitAnswer(emptied);
        Thread.sleep(fault.hold());
        sickness.begins(other.name());
        stop(other);
        other.start();
    }

    /// Stops `node` with SIGTERM.
    private void stop(TortureNode node) throws InterruptedException {
        if (node.isRunning() && !node.stop(patience)) {
            violations.add("a node stops when it is asked to", node.name() + " did not");
        }
        node.kill();
    }
}
