package proglog.console;

import java.util.List;
import java.util.Map;
import proglog.http.Response;
import proglog.logs.v1.NodeNote;

/// `/console/notes`: the nodes that differ from the others, are being emptied, or have a listener
/// without TLS, and the warnings of all nodes. It needs no majority.
final class NodeNotesRoute {

    private NodeNotesRoute() {}

    private record Note(
            String node,
            List<String> differences,
            boolean isDraining,
            List<String> unencryptedListeners) {}

    private record Notes(List<Note> nodes, Map<String, Map<String, String>> warnings) {}

    static Response of(List<NodeNote> notes, Map<String, Map<String, String>> warnings) {
        return ConsoleJson.response(
                new Notes(notes.stream().map(NodeNotesRoute::shown).toList(), warnings));
    }

    private static Note shown(NodeNote note) {
        return new Note(
                note.getNode(),
                List.copyOf(note.getDifferencesList()),
                note.getIsDraining(),
                List.copyOf(note.getUnencryptedListenersList()));
    }
}
