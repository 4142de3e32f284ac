package proglog.course.exam;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.course.disk.Operation;
import proglog.v1.ProduceRequest;

/// Counts what appends cost a leader. For one thread only.
record AppendCounts(GatedNode node, Ledger ledger) {

    static final int APPENDS = 64;

    /// So small that all records of a count fit into one page of a disk.
    static final int RECORD_BYTES = 8;

    private static final int BURSTS = 3;

    /// The syncs of appends that come one after the other: Raft's one for each entry, and those of
    /// the node's own files.
    int syncs() {
        appendInARow(1); // a log may create its first file only now
        AtomicInteger syncs = new AtomicInteger();
        node.disk()
                .watch(operation -> {
                    if (operation.kind() == Operation.Kind.SYNC) {
                        syncs.incrementAndGet();
                    }
                });
        int before = node.raft().committed();
        appendInARow(APPENDS);
        return node.raft().committed() - before + syncs.get();
    }

    private void appendInARow(int count) {
        for (ProduceRequest request : ledger.appends(count, 1)) {
            ledger.note("Appends arrive in a row.", node.finish(List.of(node.send(request))));
        }
        node.settle(); // a sync on another thread counts, too
    }

    /// The entries of appends that arrive while the first one waits for its commit. A thread that
    /// the system holds up unseen can only add an entry, so the best burst counts.
    int entries() {
        String story = APPENDS + " appends arrive at once.";
        int fewest = Integer.MAX_VALUE;
        for (int burst = 0; burst < BURSTS; burst++) {
            int before = node.raft().committed();
            ledger.note(
                    story,
                    node.finish(
                            node.sendTogether(ledger.append(), ledger.appends(APPENDS - 1, 1))));
            fewest = Math.min(fewest, node.raft().committed() - before);
        }
        ledger.compare(story, node);
        return fewest;
    }
}
