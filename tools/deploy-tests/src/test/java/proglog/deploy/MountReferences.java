package proglog.deploy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Checks the volumes of a StatefulSet's pods and the files that their settings name.
record MountReferences(ChartReferences references, ChartReferences.Pods pods) {

    private static final String CONFIG_FILE = "PROGLOG_CONFIG_FILE";

    /// The unresolved references.
    List<String> problems() {
        List<String> found = new ArrayList<>();
        Set<String> mounted = new TreeSet<>();
        for (JsonNode mount : pods.container().path("volumeMounts")) {
            String volume = mount.path("name").asString();
            mounted.add(volume);
            if (volume(volume).isMissingNode() && !claims().contains(volume)) {
                found.add("there is no volume %s to mount".formatted(volume));
            }
        }
        Stream.concat(names(pods.spec().path("volumes")), claims().stream())
                .filter(volume -> !mounted.contains(volume))
                .forEach(volume -> found.add("volume %s is not mounted".formatted(volume)));
        for (JsonNode volume : pods.spec().path("volumes")) {
            files(volume, found);
        }
        if (found.isEmpty()) {
            pods.names().forEach(pod -> found.addAll(settings(pod)));
        }
        return found;
    }

    private static Stream<String> names(JsonNode array) {
        return ChartReferences.items(array).map(one -> one.path("name").asString());
    }

    private JsonNode volume(String name) {
        return ChartReferences.items(pods.spec().path("volumes"))
                .filter(volume -> volume.path("name").asString().equals(name))
                .findFirst()
                .orElse(pods.spec().path("no volume"));
    }

    private List<String> claims() {
        return ChartReferences.items(pods.set().at("/spec/volumeClaimTemplates"))
                .map(ChartReferences::name)
                .toList();
    }

    /// The files in `volume`; adds unresolved references to `missing`.
    Set<String> files(JsonNode volume, List<String> missing) {
        if (volume.has("emptyDir")) {
            return Set.of();
        }
        if (volume.has("configMap")) {
            return source(volume.path("configMap"), maps(), missing);
        }
        Set<String> files = new TreeSet<>();
        for (JsonNode source : volume.at("/projected/sources")) {
            // Kubernetes itself provides the other sources.
            files.addAll(
                    source.has("secret")
                            ? source(source.path("secret"), secrets(), missing)
                            : source.findValuesAsString("path"));
        }
        if (files.isEmpty()) {
            missing.add("volume %s holds nothing".formatted(volume.path("name").asString()));
        }
        return Collections.unmodifiableSet(files);
    }

    private Set<String> source(
            JsonNode source, Map<String, Set<String>> known, List<String> missing) {
        String name = source.path("name").asString();
        Set<String> keys = known.get(name);
        if (keys == null) {
            missing.add("no object provides %s".formatted(name));
            return Set.of();
        }
        if (!source.has("items")) {
            return keys;
        }
        return ChartReferences.items(source.path("items"))
                .peek(item -> {
                    if (!keys.contains(item.path("key").asString())) {
                        missing.add(
                                "%s has no key %s".formatted(name, item.path("key").asString()));
                    }
                })
                .map(item -> item.path("path").asString())
                .collect(Collectors.toSet());
    }

    private Map<String, Set<String>> maps() {
        return references.stream("ConfigMap")
                .collect(
                        Collectors.toMap(
                                ChartReferences::name,
                                one -> Set.copyOf(one.path("data").propertyNames())));
    }

    // Secrets created by the user, the chart or cert-manager.
    private Map<String, Set<String>> secrets() {
        Map<String, Set<String>> all = new TreeMap<>(references.secrets());
        references.stream("Secret")
                .forEach(one ->
                        all.put(
                                ChartReferences.name(one),
                                Set.copyOf(one.path("data").propertyNames())));
        references.stream("Certificate")
                .forEach(one ->
                        all.put(
                                one.at("/spec/secretName").asString(),
                                Set.of("tls.crt", "tls.key", "ca.crt")));
        return all;
    }

    // The node's settings file must exist, and every file that it names.
    private List<String> settings(String pod) {
        String file = configFile().replace("$(POD_NAME)", pod);
        if (!isThere(file)) {
            return List.of("%s is not there for %s".formatted(file, pod));
        }
        String text =
                references.stream("ConfigMap")
                        .map(map -> map.path("data").path(pod + ".yaml").asString(""))
                        .collect(Collectors.joining());
        return Yaml.words(Yaml.read(text)).entrySet().stream()
                .filter(setting -> setting.getKey().endsWith("-file"))
                .filter(setting -> !isThere(setting.getValue()))
                .map(setting ->
                        "%s: %s is not there".formatted(setting.getKey(), setting.getValue()))
                .toList();
    }

    private String configFile() {
        return ChartReferences.items(pods.container().path("env"))
                .filter(one -> one.path("name").asString().equals(CONFIG_FILE))
                .map(one -> one.path("value").asString())
                .findFirst()
                .orElse(CONFIG_FILE + " is not set");
    }

    // Either in a volume or in the image.
    private boolean isThere(String path) {
        if (path.startsWith("/opt/proglog/acl/")) {
            return true;
        }
        return ChartReferences.items(pods.container().path("volumeMounts"))
                .anyMatch(mount ->
                        files(volume(mount.path("name").asString()), new ArrayList<>()).stream()
                                .map(file -> mount.path("mountPath").asString() + "/" + file)
                                .anyMatch(path::equals));
    }
}
