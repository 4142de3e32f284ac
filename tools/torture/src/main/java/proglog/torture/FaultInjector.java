package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import proglog.Deadline;

/// Injects faults into the cluster and reverts them. For many threads.
final class FaultInjector {

    private static final int SLOW_MILLIS = 300;
    private static final int CLOCK_MINUTES = 90;
    private static final Duration REFILL = Duration.ofMillis(500);

    private final PartitionFaults partitions;
    private final MembershipFaults members;
    private final FileFaults files;
    private final ReplicaFaults logs;
    private final ClientFaults clients;
    private final PartitionOperator operator;
    private final ViolationLog violations;

    FaultInjector(
            TortureCluster cluster,
            ClusterObserver observer,
            RecoveryWatch recovery,
            PartitionOperator operator,
            ClientContext context,
            ViolationLog violations) {
        this.partitions = new PartitionFaults(cluster);
        this.members =
                new MembershipFaults(
                        observer, recovery, context.sickness(), context.patience(), violations);
        this.files = new FileFaults(observer, context, violations);
        this.logs = new ReplicaFaults(cluster, operator, context, violations);
        this.clients = new ClientFaults(cluster, operator, context, violations);
        this.operator = operator;
        this.violations = violations;
    }

    /// Injects `fault` into `nodes`, waits as long as it lasts, and reverts it.
    void inject(Fault fault, List<TortureNode> nodes, Random random)
            throws IOException, InterruptedException {
        TortureNode node = nodes.getFirst();
        switch (fault.kind()) {
            case KILL_LEADER, KILL_FOLLOWER, KILL_MAJORITY, KILL_ALL ->
                    fault.hold(() -> nodes.forEach(TortureNode::takeDown), () -> bringUp(nodes));
            case PAUSE_LEADER, PAUSE_FOLLOWER ->
                    fault.hold(() -> node.signal("STOP"), () -> node.signal("CONT"));
            case CUT_OFF_LEADER, CUT_OFF_FOLLOWER, CUT_OFF_ALL ->
                    partitions.cutOff(nodes, true, true, fault);
            case MUTE_LEADER -> partitions.cutOff(nodes, true, false, fault);
            case DEAFEN_LEADER -> partitions.cutOff(nodes, false, true, fault);
            case BRIDGE -> partitions.bridge(nodes, fault);
            case SLOW_DISK -> slowDisk(node.shim(), random, fault);
            case FULL_DISK -> fillDisk(node.mounted(), fault);
            case FAILING_SYNC -> turnOn(node.shim()::failSyncs, fault);
            case HANGING_DISK -> turnOn(node.shim()::hangWrites, fault);
            case FAILING_READS -> turnOn(node.shim()::failReads, fault);
            case NO_DESCRIPTORS -> turnOn(node.shim()::refuseDescriptors, fault);
            case FAILING_SNAPSHOT -> files.failSnapshots(node, fault);
            case DAMAGED_ENTRY -> files.damageEntry(node, random, fault);
            case FLIPPED_BIT -> files.flipBit(node, random, fault);
            case POWER_CUT, POWER_CUT_ALL -> cutPower(nodes, fault);
            case ROLLING_RESTART -> members.rollingRestart(nodes, fault);
            case JOIN_AND_LEAVE -> members.joinAndLeave(node, fault);
            case REPLACE_DISK -> members.replaceDisk(node, fault);
            case CLOCK_JUMP -> jumpClock(node.shim(), random, fault);
            case REPLACE_ALL_DISKS -> members.replaceAllDisks(nodes, random, fault);
            case LOSE_DISK_AND_RESTART -> members.loseDiskAndRestart(node, nodes.getLast(), fault);
            case CHANGE_RETENTION -> alone(fault, () -> logs.changeRetention(fault));
            case RECREATE_LOG -> alone(fault, logs::recreate);
            case EMPTY_NODE -> alone(fault, logs::emptyNode);
            case TAKE_MOVE_BACK -> alone(fault, () -> logs.takeMoveBack(random));
            case CUT_OFF_CLIENTS -> alone(fault, () -> clients.cutOffFrom(node, fault));
            case CUT_OFF_LOG_CLIENTS -> alone(fault, () -> clients.cutOffFromNamedLog(fault));
            case STALLED_CLIENT -> alone(fault, () -> clients.stall(fault));
            case UNAUTHORIZED_CLIENT -> alone(fault, clients::askWithoutPermission);
        }
    }

    // No other thread moves a replica or changes a retention meanwhile.
    private void alone(Fault fault, Fault.Step step) throws IOException, InterruptedException {
        synchronized (operator) {
            try {
                step.run();
            } catch (RuntimeException failure) {
                violations.add(
                        "calls succeed while a majority is well",
                        "during fault %s: %s".formatted(fault, failure));
            }
        }
    }

    private static void bringUp(List<TortureNode> nodes) throws IOException {
        for (TortureNode node : nodes) {
            node.bringUp();
        }
    }

    private static void slowDisk(Shim shim, Random random, Fault fault)
            throws IOException, InterruptedException {
        Duration by = Duration.ofMillis(1 + random.nextInt(SLOW_MILLIS));
        fault.hold(() -> shim.slowSyncs(by), () -> shim.slowSyncs(Duration.ZERO));
    }

    // The run also takes the room that retention frees.
    private static void fillDisk(MountedDisk disk, Fault fault)
            throws IOException, InterruptedException {
        try {
            Deadline end = Deadline.after(fault.hold());
            while (!end.hasPassed()) {
                disk.fill();
                Thread.sleep(REFILL);
            }
        } finally {
            disk.free();
        }
    }

    /// A fault of the shim that is on or off.
    private interface Switch {
        void set(boolean isOn) throws IOException;
    }

    private static void turnOn(Switch failure, Fault fault)
            throws IOException, InterruptedException {
        fault.hold(() -> failure.set(true), () -> failure.set(false));
    }

    private static void cutPower(List<TortureNode> nodes, Fault fault)
            throws IOException, InterruptedException {
        fault.hold(
                () -> {
                    nodes.forEach(TortureNode::takeDown);
                    for (TortureNode node : nodes) {
                        node.mounted().cutPower();
                    }
                },
                () -> bringUp(nodes));
    }

    private static void jumpClock(Shim shim, Random random, Fault fault)
            throws IOException, InterruptedException {
        Duration by = Duration.ofMinutes(random.nextInt(-CLOCK_MINUTES, CLOCK_MINUTES));
        fault.hold(() -> shim.setClockAhead(by), () -> shim.setClockAhead(Duration.ZERO));
    }
}
