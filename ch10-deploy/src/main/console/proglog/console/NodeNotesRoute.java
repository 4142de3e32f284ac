package proglog.console;

import java.util.List;
import proglog.http.Response;
import proglog.logs.v1.NodeNote;

/// `/console/notes`: the nodes that differ from the others, or are being emptied. It needs no
/// majority.
final class NodeNotesRoute {

    private NodeNotesRoute() {}

    private record Note(String node, List<String> differences, boolean isDraining) {}

    private record Notes(List<Note> nodes) {}

    static Response of(List<NodeNote> notes) {
        return ConsoleJson.response(new Notes(notes.stream().map(NodeNotesRoute::shown).toList()));
    }

    private static Note shown(NodeNote note) {
        return new Note(
                note.getNode(), List.copyOf(note.getDifferencesList()), note.getIsDraining());
    }
}
