package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import proglog.Deadline;
import proglog.OffsetRange;

/// Faults of single files of a node. For many threads.
record FileFaults(ClusterObserver observer, ClientContext context, ViolationLog violations) {

    private static final int RECORDS = 10_000; // more than a segment has

    /// Flips a bit in the log of the running `node`. Unless another fault interferes, the node has
    /// to return its last records nevertheless.
    void damageEntry(TortureNode node, Random random, Fault fault)
            throws IOException, InterruptedException {
        Deadline end = Deadline.after(fault.hold());
        long faults = context.sickness().count();
        boolean isAlone = fault.delay().isZero();
        try (FlippedBit _ = FlippedBit.in(node.disk().data(), random)) {
            long next = context.next();
            RangeReading reading =
                    RangeReading.of(
                            node.name(),
                            context.connections().log(node.number())::stream,
                            new OffsetRange(Math.max(0, next - RECORDS), next),
                            context.observed(),
                            context.patience());
            if (isAlone && context.sickness().count() == faults) {
                reading.failure().ifPresent(why -> violations.add("every log can be read", why));
            }
            Thread.sleep(Duration.ofNanos(end.remainingNanos()));
        }
    }

    /// Kills `node` and starts it with a flipped bit in its log. It has to catch up by itself.
    void flipBit(TortureNode node, Random random, Fault fault)
            throws IOException, InterruptedException {
        node.takeDown();
        try (FlippedBit _ = FlippedBit.in(node.disk().data(), random)) {
            node.bringUp();
            Thread.sleep(fault.hold());
            // The other fault of the episode may keep the node down, or the others from a majority.
            if (!observer.awaitCaughtUp(node)) {
                violations.addTimeout("a node with a corrupt file rejoins", node, fault);
            }
        }
    }

    /// Makes the directory of the snapshots of `node` immutable.
    void failSnapshots(TortureNode node, Fault fault) throws IOException, InterruptedException {
        fault.hold(
                () -> node.mounted().setImmutable("snapshots", true),
                () -> node.mounted().setImmutable("snapshots", false));
    }
}
