package proglog.course.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// The variables that the kubelet gives the container of one pod. The constructor throws a `Story`
/// if one refers to something that does not exist. Immutable.
final class Environment {

    static final String POD_IP = "<status.podIP>";

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]+)\\)");
    private static final String SETTINGS = "MYLOG_(NAME|DOMAIN|PEERS|DATA|CERTS|ACL|ENGINE|BIND)";

    private final Manifests manifests;
    private final String pod;
    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> fromConfigMaps = new HashSet<>();
    private final Set<String> referenced = new HashSet<>();

    Environment(Manifests manifests, String pod) {
        this.manifests = manifests;
        this.pod = pod;
        for (JsonNode source : manifests.container().path("envFrom")) {
            boolean isConfigMap = source.has("configMapRef");
            JsonNode reference = source.path(isConfigMap ? "configMapRef" : "secretRef");
            String prefix = source.path("prefix").asString("");
            data(isConfigMap ? "ConfigMap" : "Secret", reference)
                    .forEach((key, value) -> put(prefix + key, value, isConfigMap));
        }
        manifests.container().path("env").forEach(this::read);
    }

    private void read(JsonNode variable) {
        String name = variable.path("name").asString();
        JsonNode from = variable.path("valueFrom");
        boolean isConfigMap = from.has("configMapKeyRef");
        if (isConfigMap || from.has("secretKeyRef")) {
            JsonNode reference = from.path(isConfigMap ? "configMapKeyRef" : "secretKeyRef");
            String value =
                    data(isConfigMap ? "ConfigMap" : "Secret", reference)
                            .get(reference.path("key").asString());
            if (value != null) {
                put(name, value, isConfigMap);
            }
        } else if (from.isObject()) {
            put(name, field(from.at("/fieldRef/fieldPath").asString("")), false);
        } else {
            put(name, expand(variable.path("value").asString("")), false);
        }
    }

    private void put(String name, String value, boolean isFromAConfigMap) {
        values.put(name, value);
        fromConfigMaps.remove(name);
        if (isFromAConfigMap) {
            fromConfigMaps.add(name);
        }
    }

    private String field(String path) {
        Map<String, String> fields = new HashMap<>();
        manifests
                .labels()
                .forEach((key, value) -> fields.put("metadata.labels['" + key + "']", value));
        fields.put("metadata.labels['statefulset.kubernetes.io/pod-name']", pod);
        fields.put("metadata.name", pod);
        fields.put("metadata.namespace", Container.NAMESPACE);
        return fields.getOrDefault(path, "<" + path + ">");
    }

    // Kubernetes knows only the variables above this one, and leaves other references as they are.
    private String expand(String value) {
        return REFERENCE
                .matcher(value)
                .replaceAll(at -> {
                    String name = at.group(1);
                    referenced.add(String.valueOf(name));
                    return Matcher.quoteReplacement(
                            name == null ? "$" : values.getOrDefault(name, at.group()));
                });
    }

    /// The entries of the ConfigMap or Secret that a variable or a volume refers to. It must exist
    /// and have the keys that `reference` names, unless that says `optional`.
    Map<String, String> data(String kind, JsonNode reference) {
        JsonNode name = name(reference);
        var found = manifests.data(kind, name);
        if (!reference.path("optional").asBoolean(false)) {
            Container.require(pod, found.isPresent(), "there is no %s %s".formatted(kind, name));
            Set<String> keys = found.orElseThrow().keySet();
            for (JsonNode key : reference.findValues("key")) {
                Container.require(
                        pod,
                        keys.contains(key.asString()),
                        "the %s %s has no key %s, only %s".formatted(kind, name, key, keys));
            }
        }
        return found.orElse(Map.of());
    }

    static JsonNode name(JsonNode reference) {
        return reference.path(reference.has("name") ? "name" : "secretName");
    }

    /// The variable `MYLOG_` and `name`, as the node reads it.
    String setting(String name, String otherwise) {
        String value = values.getOrDefault("MYLOG_" + name, "").strip();
        return value.isEmpty() ? otherwise : value;
    }

    boolean isFromAConfigMap(String setting) {
        return fromConfigMaps.contains("MYLOG_" + setting);
    }

    /// The variables that are neither settings of the node nor parts of another variable.
    List<String> unread() {
        return values.keySet().stream()
                .filter(name -> !name.matches(SETTINGS) && !referenced.contains(name))
                .toList();
    }
}
