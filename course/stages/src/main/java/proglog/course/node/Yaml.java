package proglog.course.node;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads a file as `kubectl` does, by the rules of YAML 1.1: `0440` is octal, and `yes` is true.
record Yaml(String file) {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /// The documents that are not empty.
    List<JsonNode> documents(String text) {
        var parser = new Compose(LoadSettings.builder().setSchema(new CoreSchema()).build());
        List<JsonNode> documents = new ArrayList<>();
        try {
            parser.composeAllFromString(text).forEach(one -> documents.add(value(one)));
        } catch (YamlEngineException failure) {
            throw Schema.rejection(file + " is not YAML: " + failure.getMessage());
        }
        documents.removeIf(JsonNode::isNull);
        return documents;
    }

    private JsonNode value(Node node) {
        Schema.require(!node.isRecursive(), place(node) + " contains itself; remove the alias");
        return switch (node) {
            case MappingNode map -> object(map);
            case SequenceNode list ->
                    JSON.arrayNode().addAll(list.getValue().stream().map(this::value).toList());
            case ScalarNode scalar -> scalar(scalar);
            default -> throw new IllegalStateException("unknown YAML node " + node);
        };
    }

    private JsonNode object(MappingNode map) {
        ObjectNode object = JSON.objectNode();
        for (NodeTuple entry : map.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw Schema.rejection(place(map) + " has a key that is no word; check its braces");
            }
            if (object.replace(key.getValue(), value(entry.getValueNode())) != null) {
                throw Schema.objection(
                        "%s has the key %s twice, and kubectl drops the first. Merge them, or put --- between two objects"
                                .formatted(place(key), key.getValue()));
            }
        }
        return object;
    }

    private static JsonNode scalar(ScalarNode node) {
        String text = node.getValue();
        boolean isTaggedAsText = node.getTag().equals(Tag.STR) && text.matches("true|false|\\d+");
        String digits = text.startsWith("_") ? "" : text.replace("_", "");
        if (!node.isPlain() || isTaggedAsText) {
            return JSON.stringNode(text);
        } else if (text.matches("|~|null|Null|NULL")) {
            return JSON.nullNode();
        } else if (text.matches("[yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON")) {
            return JSON.booleanNode(true);
        } else if (text.matches("[nN]o?|NO|[fF]alse|FALSE|[oO]ff|OFF")) {
            return JSON.booleanNode(false);
        } else if (digits.matches("0o?[0-7]+")) {
            return JSON.numberNode(new BigInteger(digits.replace("o", ""), 8));
        } else if (digits.matches("0x\\p{XDigit}+")) {
            return JSON.numberNode(new BigInteger(digits.substring(2), 16));
        } else if (digits.matches(Schema.NUMBER + "([eE][-+]?\\d\\d?)?")) {
            var number = new BigDecimal(digits).stripTrailingZeros();
            return number.scale() > 0
                    ? JSON.numberNode(number)
                    : JSON.numberNode(number.toBigInteger());
        }
        return JSON.stringNode(text);
    }

    private String place(Node node) {
        return file + node.getStartMark().map(mark -> ":" + (mark.getLine() + 1)).orElse("");
    }
}
