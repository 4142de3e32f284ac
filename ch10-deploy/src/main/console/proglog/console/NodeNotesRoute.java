package proglog.console;

import java.util.List;
import proglog.http.Response;
import proglog.logs.v1.NodeNote;

/// `/console/notes`: the nodes that differ from the others, are being emptied, or have a listener
/// without TLS. It needs no majority.
final class NodeNotesRoute {

    private NodeNotesRoute() {}

    private record Note(
            String node,
            List<String> differences,
            boolean isDraining,
            List<String> unencryptedListeners) {}

    private record Notes(List<Note> nodes) {}

    static Response of(List<NodeNote> notes) {
        return ConsoleJson.response(new Notes(notes.stream().map(NodeNotesRoute::shown).toList()));
    }

    private static Note shown(NodeNote note) {
        return new Note(
                note.getNode(),
                List.copyOf(note.getDifferencesList()),
                note.getIsDraining(),
                List.copyOf(note.getUnencryptedListenersList()));
    }
}
