package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static proglog.course.node.Schema.amount;
import static proglog.course.node.Schema.require;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import proglog.course.Workspace;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// The objects in the reader's folder `k8s`, as far as Kubernetes would accept them. The [Schema]
/// judges each field, and this class what fields and objects ask of each other.
///
/// @param workload the Deployment or the StatefulSet
/// @param unchecked the paths of the fields that the model does not judge
record Manifests(List<JsonNode> objects, JsonNode workload, List<String> unchecked) {

    static Manifests read() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        Path folder = Workspace.folder().resolve("k8s");
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            for (Path file : files.toList()) {
                if (String.valueOf(file.getFileName()).matches("[^.].*\\.(ya?ml|json)")) {
                    texts.put("k8s/" + file.getFileName(), Files.readString(file));
                }
            }
        }
        return parse(texts);
    }

    /// @param texts by the names of their files
    static Manifests parse(Map<String, String> texts) {
        List<JsonNode> objects = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        texts.forEach((file, text) -> {
            for (JsonNode object : new Yaml(file).documents(text)) {
                unchecked.addAll(Schema.check(file, object));
                objects.add(object);
            }
        });
        if (objects.isEmpty()) {
            throw new UnsupportedOperationException("stage volumes");
        }
        List<JsonNode> workloads =
                objects.stream().filter(one -> one.path("spec").has("template")).toList();
        expect(
                workloads.size() == 1,
                "k8s must have one Deployment or one StatefulSet, and not both");
        var manifests = new Manifests(objects, workloads.getFirst(), unchecked);
        manifests.requirePlayable();
        manifests.validateWorkload();
        manifests.validateResources();
        manifests.validateOthers();
        return manifests;
    }

    private void requirePlayable() {
        Set<String> names = new HashSet<>(Set.of("Secret " + Container.SECRET));
        for (JsonNode object : objects) {
            String name = title(object);
            expect(
                    names.add(name),
                    name.endsWith("Secret " + Container.SECRET)
                            ? "Remove the %s: the check makes it".formatted(name)
                            : "k8s has the %s twice, and the second replaces the first. Rename one"
                                    .formatted(name));
        }
        expect(pod().path("containers").size() == 1, "The model plays pods of one container");
        expect(
                !pod().path("hostNetwork").asBoolean(false),
                "hostNetwork is more than the model can play. Remove it");
        expect(replicas() > 0, "With replicas: 0 no node runs");
        expect(replicas() <= 50, "The model plays at most 50 replicas");
    }

    private static void expect(boolean isSo, String otherwise) {
        if (!isSo) {
            throw Schema.objection(otherwise);
        }
    }

    private void validateWorkload() {
        require(
                selectsPods(spec().path("selector"))
                        && spec().path("selector").valueStream().anyMatch(part -> !part.isEmpty()),
                "spec.selector does not match the labels of spec.template");
        require(
                all("Deployment").isEmpty()
                        || spec().path("progressDeadlineSeconds").asInt(600)
                                > spec().path("minReadySeconds").asInt(0),
                "progressDeadlineSeconds (600) must be above minReadySeconds");
        JsonNode account =
                pod().path(
                                pod().has("serviceAccountName")
                                        ? "serviceAccountName"
                                        : "serviceAccount");
        require(
                account.asString("default").equals("default")
                        || find("ServiceAccount", account).isObject(),
                "There is no ServiceAccount %s. The node needs none".formatted(account));
        for (JsonNode mount : container().path("volumeMounts")) {
            require(
                    volume(mount).isObject(),
                    "%s is mounted, and no volume or claim template has that name"
                            .formatted(mount.path("name")));
        }
        for (JsonNode sleep : container().path("lifecycle").findValues("seconds")) {
            require(
                    sleep.asLong() <= gracePeriod(),
                    "A hook must not sleep for longer than terminationGracePeriodSeconds");
        }
    }

    private void validateResources() {
        JsonNode resources = container().path("resources");
        for (var request : resources.path("requests").properties()) {
            String name = request.getKey();
            String wish = request.getValue().asString();
            JsonNode limit = resources.path("limits").path(name);
            int order =
                    limit.isMissingNode() ? -1 : amount(wish).compareTo(amount(limit.asString()));
            require(
                    order <= 0,
                    "The request for %s, %s, is above its limit, %s"
                            .formatted(name, wish, limit.asString("")));
            require(
                    order == 0 || Scheduler.ROOM.containsKey(name),
                    "The request for %s needs a limit of the same size".formatted(name));
        }
    }

    private void validateOthers() {
        for (JsonNode service : all("Service")) {
            JsonNode ports = service.at("/spec/ports");
            require(
                    ports.size() < 2 || ports.valueStream().allMatch(port -> port.has("name")),
                    "Each of several ports of the %s needs a name".formatted(title(service)));
        }
        for (JsonNode map : all("ConfigMap")) {
            require(
                    map.path("data").propertyNames().stream()
                            .noneMatch(map.path("binaryData")::has),
                    "The %s has a key in both data and binaryData".formatted(title(map)));
        }
    }

    static String title(JsonNode object) {
        return object.path("kind").asString() + " " + object.at("/metadata/name").asString();
    }

    List<JsonNode> all(String kind) {
        return objects.stream().filter(one -> one.path("kind").asString().equals(kind)).toList();
    }

    /// The object of that kind and name, or a missing node.
    JsonNode find(String kind, JsonNode name) {
        return last(all(kind), "/metadata/name", name);
    }

    /// The last of `nodes` that has `value` at `pointer`, or a missing node.
    static JsonNode last(Iterable<JsonNode> nodes, String pointer, JsonNode value) {
        JsonNode found = MissingNode.getInstance();
        for (JsonNode node : nodes) {
            found = node.at(pointer).equals(value) ? node : found;
        }
        return found;
    }

    /// The entries of the ConfigMap or Secret of that name.
    Optional<Map<String, String>> data(String kind, JsonNode name) {
        Map<String, String> data = new TreeMap<>();
        if (kind.equals("Secret") && name.asString().equals(Container.SECRET)) {
            Container.PEMS.forEach(pem -> data.put(pem, "<" + pem + ">"));
            return Optional.of(data);
        }
        JsonNode object = find(kind, name);
        boolean isSecret = kind.equals("Secret");
        texts(object.path(isSecret ? "data" : "binaryData"))
                .forEach((key, value) ->
                        data.put(key, new String(Base64.getMimeDecoder().decode(value), UTF_8)));
        data.putAll(texts(object.path(isSecret ? "stringData" : "data")));
        return Optional.of(data).filter(_ -> object.isObject());
    }

    private static Map<String, String> texts(JsonNode map) {
        Map<String, String> texts = new LinkedHashMap<>();
        map.properties().forEach(entry -> texts.put(entry.getKey(), entry.getValue().asString()));
        return texts;
    }

    /// The claim templates, and the volumes that no template of their name replaces.
    List<JsonNode> volumes() {
        JsonNode templates = spec().path("volumeClaimTemplates");
        Stream<JsonNode> others =
                pod().path("volumes").valueStream().filter(one -> volume(one).equals(one));
        return Stream.concat(templates.valueStream(), others).toList();
    }

    /// The one of the [#volumes()] that `mount` names, or a missing node.
    JsonNode volume(JsonNode mount) {
        JsonNode name = mount.path("name");
        JsonNode template = last(spec().path("volumeClaimTemplates"), "/metadata/name", name);
        return template.isObject() ? template : last(pod().path("volumes"), "/name", name);
    }

    /// The claim or claim template behind one of the [#volumes()], or a missing node.
    JsonNode claim(JsonNode volume) {
        return volume.has("metadata")
                ? volume
                : find("PersistentVolumeClaim", volume.at("/persistentVolumeClaim/claimName"));
    }

    String name() {
        return workload().at("/metadata/name").asString();
    }

    JsonNode spec() {
        return workload().path("spec");
    }

    JsonNode pod() {
        return spec().path("template").path("spec");
    }

    JsonNode container() {
        return pod().at("/containers/0");
    }

    int replicas() {
        return spec().path("replicas").asInt(1);
    }

    long gracePeriod() {
        return pod().path("terminationGracePeriodSeconds").asLong(30);
    }

    /// A number of pods, which may be a percentage. Kubernetes rounds up.
    int count(JsonNode pods) {
        String text = pods.asString("1");
        int number = Integer.parseInt(text.replace("%", ""));
        return text.endsWith("%") ? Math.ceilDiv(number * replicas(), 100) : number;
    }

    static boolean isHeadless(JsonNode service) {
        return service.at("/spec/clusterIP").asString("").equals("None");
    }

    /// The labels of each pod.
    Map<String, String> labels() {
        return texts(spec().at("/template/metadata/labels"));
    }

    boolean selectsPods(JsonNode selector) {
        return Selectors.selects(selector, labels());
    }
}
