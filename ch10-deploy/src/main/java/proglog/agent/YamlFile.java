package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// A file of settings: one `key: value` a line; a list may also be a YAML sequence.
record YamlFile(Path path) {

    private static final int MAX_BYTES = 1024 * 1024;

    /// The file that the user has named, which may be a pipe. Fails unless it exists.
    static YamlFile named(Given name) {
        Path path = Path.of(name.text());
        if (!Files.exists(path)) {
            throw new ConfigurationException("no file %s (%s)".formatted(path, name.origin()));
        }
        if (Files.isDirectory(path)) {
            throw new ConfigurationException(
                    "%s is a directory (%s)".formatted(path, name.origin()));
        }
        return new YamlFile(path);
    }

    /// Reads the settings.
    Map<Setting, Given> read() throws IOException {
        Map<Setting, Given> settings = new EnumMap<>(Setting.class);
        LoadSettings limits =
                LoadSettings.builder()
                        .setLabel(path.toString())
                        .setSchema(new CoreSchema()) // which reads ~ and null as null
                        .setCodePointLimit(MAX_BYTES)
                        .build();
        try (InputStream file = Files.newInputStream(path)) {
            new Compose(limits).composeInputStream(file).ifPresent(root -> addAll(root, settings));
            return settings;
        } catch (StackOverflowError _) { // the parser has no limit of its own
            throw new ConfigurationException("%s is nested too deeply".formatted(path));
        } catch (MarkedYamlEngineException broken) {
            int line = broken.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            throw new ConfigurationException(
                    "%s line %s is not YAML: %s".formatted(path, line, broken.getProblem()));
        } catch (YamlEngineException broken) {
            throw new ConfigurationException(
                    broken.getCause() instanceof CharacterCodingException
                            ? "%s is not UTF-8 text".formatted(path)
                            : "%s is not YAML: %s".formatted(path, broken.getMessage()));
        }
    }

    private void addAll(Node root, Map<Setting, Given> settings) {
        if (!(root instanceof MappingNode mapping)) {
            throw new ConfigurationException(
                    "%s does not consist of lines like 'rpc-port: 8400'".formatted(path));
        }
        for (NodeTuple line : mapping.getValue()) {
            add(line, settings);
        }
    }

    private void add(NodeTuple line, Map<Setting, Given> settings) {
        String origin = origin(line.getKeyNode());
        String key = line.getKeyNode() instanceof ScalarNode name ? name.getValue() : "?";
        Setting setting =
                Setting.of(key).orElseThrow(() -> ConfigurationException.unknown(key, origin));
        if (setting == Setting.CONFIG_FILE) {
            throw new ConfigurationException(
                    "%s (%s) cannot be set in a file".formatted(key, origin));
        }
        Given given = new Given(text(setting, line.getValueNode(), origin), origin);
        Given earlier = settings.put(setting, given);
        if (earlier != null) {
            throw new ConfigurationException(
                    "%s is set twice (%s and %s)".formatted(key, earlier.origin(), origin));
        }
    }

    private static String text(Setting setting, Node value, String origin) {
        return switch (value) {
            case ScalarNode scalar when scalar.getTag().equals(Tag.NULL) ->
                    nothing(setting, origin);
            case ScalarNode scalar -> scalar.getValue();
            case SequenceNode list when setting.type() == SettingType.LIST && isFlat(list) ->
                    items(setting, list.getValue(), origin);
            default ->
                    throw ConfigurationException.of(
                            setting, new Given("...", origin), setting.type().expected());
        };
    }

    // With aliases, a few lines of lists in lists stand for billions of items.
    private static boolean isFlat(SequenceNode list) {
        return list.getValue().stream().allMatch(ScalarNode.class::isInstance);
    }

    // A template may leave a value empty. That is allowed if the default is empty, too.
    private static String nothing(Setting setting, String origin) {
        if (!setting.fallback().isEmpty()) {
            throw ConfigurationException.of(
                    setting, new Given("", origin), setting.type().expected());
        }
        return "";
    }

    private static String items(Setting setting, List<Node> items, String origin) {
        return items.stream()
                .map(item -> text(setting, item, origin))
                .collect(Collectors.joining(","));
    }

    private String origin(Node node) {
        return path + node.getStartMark().map(mark -> " line " + (mark.getLine() + 1)).orElse("");
    }
}
