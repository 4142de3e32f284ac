package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MILLISECOND;
import static proglog.topics.decisions.Timeline.SECOND;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.v1.PartitionEntry;

/// Causes the faults of a [Scenario]. Some of them strike at random times. The others wait for a
/// node to begin a step, and strike that node within milliseconds.
final class Nemesis {

    private static final List<Step.Lane> WATCHED =
            List.of(Step.Lane.FILES, Step.Lane.CLAIMS, Step.Lane.ELECTIONS, Step.Lane.VOTERS);

    private final SimulatedCluster cluster;
    private final Operator operator;
    private final SplittableRandom random;
    private final Set<Runnable> lasting = new LinkedHashSet<>(); // the ends of the faults
    private final List<Step.Lane> lurking = new ArrayList<>(); // for a step in these lanes
    private boolean isOver;

    Nemesis(SimulatedCluster cluster, Operator operator) {
        this.cluster = cluster;
        this.operator = operator;
        this.random = cluster.random;
    }

    /// Returns for how long the faults go on.
    long begin() {
        int faults = cluster.scenario.faults();
        long span = random.nextLong(SECOND, (2L + 2L * faults) * SECOND);
        for (int fault = 0; fault < faults; fault++) {
            if (fault == 0 && !cluster.scenario.isSettledFirst()) {
                lurking.add(
                        random.nextBoolean()
                                ? Step.Lane.ELECTIONS
                                : cluster.anyOf(WATCHED)); // for a birth
            } else if (faults == 1 || random.nextBoolean()) {
                cluster.time.after(
                        random.nextLong(span), () -> strike(cluster.anyOf(cluster.nodes)));
            } else {
                Step.Lane lane = cluster.anyOf(WATCHED);
                cluster.time.after(
                        Math.max(0, random.nextLong(-span, span)), () -> lurking.add(lane));
            }
        }
        cluster.onStep((process, lane) -> {
            int odds = lane == Step.Lane.FILES ? 6 : cluster.scenario.partitions();
            if (lurking.contains(lane) && random.nextInt(odds) == 0) {
                lurking.remove(lane);
                long soon = (random.nextBoolean() ? 2 : 40) * MILLISECOND;
                cluster.time.after(random.nextLong(soon), () -> strike(process.node));
            }
        });
        return span
                + cluster.scenario.outage().toNanos()
                + (random.nextInt(5) == 0 ? 20 * SECOND : random.nextLong(3 * SECOND, 5 * SECOND));
    }

    /// Ends all faults.
    void end() {
        isOver = true;
        List.copyOf(lasting).forEach(Runnable::run);
        cluster.nodes.forEach(SimulatedNode::start);
    }

    private void strike(SimulatedNode node) {
        if (isOver) {
            return;
        }
        SimulatedNode other = cluster.anyOf(cluster.nodes);
        switch (cluster.anyOf(cluster.scenario.troubles())) {
            case KILL -> restart(node, "is killed");
            case KILL_ALL -> cluster.nodes.forEach(one -> restart(one, "is killed, like all"));
            case STOP -> stop(node, node.format);
            case UPGRADE -> stop(node, ClusterFormat.OWN);
            case PAUSE -> pause(node);
            case CUT_NODE -> cutOff(node);
            case CUT_LINK -> cut(node, other);
            case SLOW_LINK -> slow(node, other);
            case LOSE_DISK -> loseDisk(node);
            case LOSE_DISK_AND_RESTART -> {
                loseDisk(node);
                SimulatedNode next = cluster.nodes.get((node.index + 1) % cluster.nodes.size());
                node.start();
                cluster.time.after(random.nextLong(3 * SECOND), () -> stop(next, next.format));
            }
            case LOSE_FILES -> loseFiles(node);
            case FILL_DISK -> fill(node);
            case FAIL_REPLICA ->
                    anyPartition()
                            .filter(_ -> node.isRunning())
                            .flatMap(partition -> node.member(partition.getId()))
                            .ifPresent(member -> member.fail("its disk has failed to sync"));
            case FAIL_ACTIONS -> failActions(node);
            case MOVE -> operator.move();
            case RECOVER -> anyPartition().ifPresent(operator::recover);
            case DELETE -> operator.delete();
            case CREATE -> operator.create(cluster.scenario.partitions() + random.nextInt(3));
        }
    }

    private Optional<PartitionEntry> anyPartition() {
        List<PartitionEntry> all = cluster.partitions();
        return all.isEmpty() ? Optional.empty() : Optional.of(cluster.anyOf(all));
    }

    private void tell(String text) {
        cluster.story.tell(Story.CLUSTER, () -> "FAULT: " + text);
    }

    // Some faults are shorter than any timeout, and some longer than all.
    private void lasts(Runnable repair) {
        Runnable end =
                new Runnable() {
                    @Override
                    public void run() {
                        if (lasting.remove(this)) {
                            repair.run();
                        }
                    }
                };
        lasting.add(end);
        long longest = cluster.anyOf(List.of(SECOND / 5, 3 * SECOND, 8 * SECOND, 40 * SECOND));
        cluster.time.after(cluster.scenario.outage().toNanos() + random.nextLong(longest), end);
    }

    private void lasts(String fault, Runnable repair) {
        tell(fault);
        lasts(() -> {
            cluster.story.tell(Story.CLUSTER, () -> "no longer: " + fault);
            repair.run();
        });
    }

    private void restart(SimulatedNode node, String why) {
        tell(node.name + " " + why);
        node.kill();
        lasts(node::start);
    }

    private void stop(SimulatedNode node, int nextFormat) {
        SimulatedProcess process = node.process();
        if (process != null && node.isRunning() && !isOver) {
            tell(node.name + " begins to stop");
            process.reports.stop();
            process.feed(new NodeEvent.Stopping());
            Runnable exit =
                    () -> {
                        if (node.process() == process) {
                            node.kill();
                            node.format = nextFormat;
                            restart(node, "has stopped");
                        }
                    };
            lasting.add(exit);
            process.cpu.after(random.nextLong(2 * SECOND), exit);
        }
    }

    private void pause(SimulatedNode node) {
        SimulatedProcess process = node.process();
        if (process != null && node.isRunning()) {
            process.cpu.pause();
            lasts(node.name + " is paused", process.cpu::resume);
        }
    }

    // Now and then the node takes others with it.
    private void cutOff(SimulatedNode node) {
        int all = (1 << cluster.nodes.size()) - 1;
        boolean isAlone = cluster.scenario.faults() == 1 || random.nextInt(3) != 0;
        int side = 1 << node.index | (isAlone ? 0 : random.nextInt() & all);
        List<Runnable> repairs = new ArrayList<>();
        cluster.forEach(
                side,
                one ->
                        cluster.forEach(
                                ~side,
                                other -> {
                                    repairs.add(cluster.network.cut(one, other));
                                    repairs.add(cluster.network.cut(other, one));
                                }));
        lasts(cluster.names(side) + " is cut off", () -> repairs.forEach(Runnable::run));
    }

    private void cut(SimulatedNode from, SimulatedNode to) {
        if (from != to) {
            lasts(
                    "the link from %s to %s is cut".formatted(from.name, to.name),
                    cluster.network.cut(from.index, to.index));
        }
    }

    private void slow(SimulatedNode from, SimulatedNode to) {
        long millis = random.nextLong(3000);
        if (from != to) {
            lasts(
                    "the link from %s to %s takes %s ms".formatted(from.name, to.name, millis),
                    cluster.network.delay(from.index, to.index, millis * MILLISECOND));
        }
    }

    private void failActions(SimulatedNode node) {
        if (node.failureOdds == 0) {
            node.failureOdds = cluster.anyOf(List.of(1, 2, 5, 20));
            lasts(
                    "one of %s actions of %s fails".formatted(node.failureOdds, node.name),
                    () -> node.failureOdds = 0);
        }
    }

    private void fill(SimulatedNode node) {
        if (!node.disk.isFull) {
            setFull(node, true);
            lasts("the disk of %s is full".formatted(node.name), () -> setFull(node, false));
        }
    }

    private static void setFull(SimulatedNode node, boolean isFull) {
        node.disk.isFull = isFull;
        Optional.ofNullable(node.process())
                .ifPresent(process -> process.feed(new NodeEvent.DiskChanged(isFull)));
    }

    private void loseDisk(SimulatedNode node) {
        cluster.partitions().forEach(partition -> cluster.losses.add(node, partition));
        restart(node, "is killed, and loses its disk");
        node.disk = new SimulatedDisk();
    }

    private void loseFiles(SimulatedNode node) {
        PartitionEntry partition = anyPartition().orElse(PartitionEntry.getDefaultInstance());
        SimulatedDisk.Directory files = node.disk.find(partition.getId()).orElse(null);
        if (files == null) {
            return;
        }
        cluster.losses.add(node, partition);
        String killed = "is killed, and its replica of " + partition.getName();
        // Without an entry, a lost vote looks like one that was never cast, except in blank files.
        switch (random.nextInt(files.log.index == 0 && files.hasLog() ? 3 : 4)) {
            case 0 -> {
                restart(node, killed + " is corrupt");
                files.isCorrupt = true;
            }
            case 1 -> {
                restart(node, killed + " has noted a conflict");
                files.hasConflictNote = true;
            }
            case 2 -> {
                restart(node, killed + " loses its log");
                files.loseLog();
            }
            default -> {
                restart(node, killed + " loses its vote");
                files.loseVote();
            }
        }
    }
}
