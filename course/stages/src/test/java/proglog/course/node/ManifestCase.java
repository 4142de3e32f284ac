package proglog.course.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// A line of `manifest-verdicts.txt`, which describes its own format.
///
/// @param says words that the model must say; may be empty
/// @param yaml the model answer's manifests with the `changes`
record ManifestCase(Verdict verdict, String changes, String says, String yaml) {

    enum Verdict {
        REJECTED,
        PENDING,
        BROKEN,
        GREEN
    }

    private static final Path CASES = Path.of("src/test/resources/manifest-verdicts.txt");
    private static final Path ANSWER = Path.of("../../ch10-deploy/answer/files/k8s/mylog.yaml");
    private static final String DOCUMENT = "---\n# kubectl takes a leading brace for JSON\n";
    private static final List<String> OBJECTS = List.of("acl", "service", "budget", "set");
    private static final Map<String, String> PLACES =
            Map.of(
                    "pod", "set.spec.template.spec",
                    "container", "set.spec.template.spec.containers.0",
                    "spread", "set.spec.template.spec.topologySpreadConstraints.0",
                    "claim", "set.spec.volumeClaimTemplates.0");

    static List<ManifestCase> all() throws IOException {
        ObjectNode answer = JsonMapper.shared().createObjectNode();
        String[] documents = Files.readString(ANSWER).split("(?m)^---$");
        for (int i = 0; i < documents.length; i++) {
            answer.set(OBJECTS.get(i), YAMLMapper.shared().readTree(documents[i]));
        }
        List<ManifestCase> cases = new ArrayList<>();
        Verdict verdict = Verdict.GREEN;
        for (String line : Files.readAllLines(CASES)) {
            if (line.startsWith("[")) {
                verdict = Verdict.valueOf(line.replaceAll("\\W", "").toUpperCase(Locale.ROOT));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.split(" # ", 2);
                String says = parts.length > 1 ? parts[1] : "";
                cases.add(new ManifestCase(verdict, parts[0], says, changed(answer, parts[0])));
            }
        }
        return cases;
    }

    // A value goes into the text as it is written, because parsers differ on 0600 and yes.
    private static String changed(ObjectNode answer, String changes) {
        ObjectNode objects = answer.deepCopy();
        List<String> values = new ArrayList<>();
        for (String change : changes.split(" ; ")) {
            String[] sides = change.split(" = ", 2);
            String place = sides[0].split("\\.")[0];
            String path = PLACES.getOrDefault(place, place) + sides[0].substring(place.length());
            List<String> names = List.of(path.split("\\."));
            JsonNode parent = objects;
            for (String name : names.subList(0, names.size() - 1)) {
                parent =
                        parent.isArray()
                                ? parent.get(Integer.parseInt(name))
                                : parent.has(name)
                                        ? parent.get(name)
                                        : parent.withObjectProperty(name);
            }
            if (sides.length == 1) {
                ((ObjectNode) parent).remove(names.getLast());
            } else {
                put(parent, names.getLast(), "@" + values.size());
                values.add(sides[1]);
            }
        }
        String yaml =
                objects.valueStream()
                        .map(object -> DOCUMENT + object.toString().replace("\":", "\": ") + "\n")
                        .collect(Collectors.joining());
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i);
            boolean needsQuotes = value.matches("[^\\[{\"].*,.*"); // inside of braces
            yaml = yaml.replace("\"@" + i + "\"", needsQuotes ? '"' + value + '"' : value);
        }
        return yaml;
    }

    private static void put(JsonNode parent, String name, String value) {
        if (parent instanceof ArrayNode list) {
            list.remove(Integer.parseInt(name));
            list.insert(Integer.parseInt(name), value);
        } else {
            ((ObjectNode) parent).put(name, value);
        }
    }

    @Override
    public String toString() {
        return verdict + " " + changes;
    }
}
