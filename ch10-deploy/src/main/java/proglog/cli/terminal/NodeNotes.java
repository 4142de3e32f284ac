package proglog.cli.terminal;

import java.io.PrintWriter;
import java.util.List;
import proglog.logs.v1.NodeNote;
import proglog.text.VisibleText;

/// What `status` and `servers` say about the nodes that differ from the others, are being emptied,
/// have a listener without TLS, or cannot be reached as they advertise.
public record NodeNotes(List<NodeNote> notes) {

    public void print(PrintWriter out) {
        for (NodeNote note : notes) {
            List.copyOf(note.getDifferencesList())
                    .forEach(text -> out.println("warning: " + VisibleText.line(text)));
            if (!note.getUnreachable().isEmpty()) {
                out.println(
                        "warning: "
                                + VisibleText.line(note.getNode() + " " + note.getUnreachable()));
            }
            if (note.getUnencryptedListenersCount() > 0) {
                out.println(
                        VisibleText.line(
                                "%s serves Kafka's clients without encryption on %s"
                                        .formatted(
                                                note.getNode(),
                                                String.join(
                                                        " and ",
                                                        note.getUnencryptedListenersList()))));
            }
            if (note.getIsDraining()) {
                out.println(
                        "%s is draining: a rebalance empties it, and new replicas avoid it"
                                .formatted(VisibleText.line(note.getNode())));
            }
        }
    }
}
