package proglog.cli.local;

import java.util.List;
import java.util.Optional;
import proglog.cli.node.LocalNode;
import proglog.cli.terminal.NodeNotes;
import proglog.logs.v1.NodeNote;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads the [NodeNotes] of a local cluster from the console of one of its nodes.
final class ConsoleNotes {

    private ConsoleNotes() {}

    /// Empty if `node` does not respond, or runs an earlier version.
    static Optional<NodeNotes> of(LocalNode node) {
        return NodeMetrics.page(node, "/console/notes").flatMap(ConsoleNotes::parse);
    }

    static Optional<NodeNotes> parse(String page) {
        try {
            JsonNode all = JsonMapper.shared().readTree(page);
            return Optional.of(
                    new NodeNotes(
                            all.path("nodes")
                                    .valueStream()
                                    .map(one -> note(one, all.path("warnings")))
                                    .toList()));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    private static NodeNote note(JsonNode json, JsonNode warnings) {
        String node = json.path("node").asString();
        return NodeNote.newBuilder()
                .setNode(node)
                .setUnreachable(warnings.path(node).path("unreachable").asString(""))
                .addAllDifferences(texts(json.path("differences")))
                .addAllUnencryptedListeners(texts(json.path("unencryptedListeners")))
                .setIsDraining(json.path("isDraining").asBoolean())
                .build();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }
}
