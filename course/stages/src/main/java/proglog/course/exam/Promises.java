package proglog.course.exam;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import proglog.course.Warnings;
import proglog.course.disk.PowerCut;
import proglog.course.disk.SimulatedDisk;
import proglog.v1.ProduceRequest;

/// Tries what a node could give up for fewer syncs or entries. For one thread only.
record Promises(ReadersNode readers, Ledger ledger, Warnings warnings) {

    private static final PowerCut POWER_CUT = PowerCut.losingBytes(PowerCut.Names.NONE);
    private static final int LARGE_BYTES = 128 * 1024;
    private static final int SEVERAL = 4;

    /// @throws BrokenPromise if the node has given up anything
    static void check(ReadersNode readers, Warnings warnings) throws IOException {
        new Promises(readers, new Ledger(), warnings).check();
    }

    private void check() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(warnings);
        SimulatedDisk afterCut;
        GatedRaft.Stored stored;
        try (GatedNode node = GatedNode.start(readers, disk, GatedRaft.Stored.NOTHING)) {
            together(
                    "Large appends arrive at once.",
                    node,
                    Stream.generate(() -> ledger.append(1, LARGE_BYTES)).limit(SEVERAL).toList());
            together("Appends of two records arrive at once.", node, ledger.appends(SEVERAL, 2));
            loseEntries(node);
            node.raft().takeSnapshot();
            together("New appends and retries arrive at once.", node, mixed());
            afterCut = disk.after(POWER_CUT);
            stored = node.raft().stored();
        }
        recover(
                "The power fails, and the node restarts from a snapshot and later entries.",
                afterCut,
                stored);
        recover(
                "A new node gets a snapshot and later entries.",
                new SimulatedDisk(warnings),
                stored);
        try (GatedNode node =
                GatedNode.start(readers, disk.after(POWER_CUT), GatedRaft.Stored.NOTHING)) {
            ledger.compare(
                    "The node closes, and the power fails. It restarts, and Raft has applied"
                            + " nothing yet.",
                    node);
        }
    }

    private List<ProduceRequest> mixed() {
        ProduceRequest twice = ledger.append();
        return List.of(
                twice,
                ledger.retries().getLast(),
                withoutProducer(),
                twice,
                withoutProducer(),
                ledger.append());
    }

    private ProduceRequest withoutProducer() {
        return ledger.append().toBuilder().clearProducerId().clearSequence().build();
    }

    private void together(String story, GatedNode node, List<ProduceRequest> requests) {
        ledger.note(story, node.finish(node.sendTogether(ledger.append(), requests)));
        ledger.compare(story, node);
    }

    private void loseEntries(GatedNode node) {
        String story = "Appends arrive at once, and Raft loses the first two entries.";
        List<GatedNode.Call> calls = node.sendTogether(ledger.append(), ledger.appends(SEVERAL, 1));
        node.loseAnEntry(calls);
        node.loseAnEntry(calls);
        ledger.note(
                story,
                node.finish(calls).stream()
                        .filter(call -> call.response().state() == Future.State.SUCCESS)
                        .toList());
        ledger.compare(story, node);
        retry(story, node, calls.stream().map(GatedNode.Call::request).toList());
    }

    private void recover(String story, SimulatedDisk disk, GatedRaft.Stored stored)
            throws IOException {
        try (GatedNode node = GatedNode.start(readers, disk, stored)) {
            ledger.compare(story, node);
            retry(story, node, ledger.retries());
        }
    }

    private void retry(String before, GatedNode node, List<ProduceRequest> requests) {
        String story = before + " The clients retry.";
        ledger.note(story, node.finish(requests.stream().map(node::send).toList()));
        ledger.compare(story, node);
    }
}
