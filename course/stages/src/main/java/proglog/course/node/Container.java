package proglog.course.node;

import static proglog.course.node.Schema.amount;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import proglog.consensus.EngineKind;
import proglog.course.Story;
import tools.jackson.databind.JsonNode;

/// What the reader's node finds in one pod of the [KubernetesModel]: its settings and its files.
/// The constructor throws a [Story] if the node cannot start there. Immutable.
final class Container {

    static final String NAMESPACE = "any-namespace";
    static final String SECRET = "mylog-certs";
    static final List<String> PEMS =
            List.of("ca.pem", "server.pem", "server-key.pem", "peer.pem", "peer-key.pem");

    private static final String DATA = "/var/lib/mylog";
    private static final List<String> PROGRAM = List.of("/opt/mylog/app/", "/opt/mylog/lib/");

    private final Manifests manifests;
    private final String pod;
    private final Environment environment;
    private final String name;
    private final List<String> peers;
    private final TreeMap<String, JsonNode> mounts = new TreeMap<>(); // by path, with a final slash

    /// The claim that has the node's files; empty if they end with the pod.
    final String claim;

    Container(Manifests manifests, String pod) {
        this.manifests = manifests;
        this.pod = pod;
        this.environment = new Environment(manifests, pod);
        this.name = setting("NAME", pod);
        this.peers = List.of(setting("PEERS", name).split("\\s*,\\s*"));
        requireProcess();
        requireSettings();
        manifests.container().path("volumeMounts").forEach(this::mount);
        PEMS.forEach(pem -> requireCertificate(setting("CERTS", "/etc/mylog/certs"), pem));
        JsonNode tmp = mounts.get(mountAbove("/tmp"));
        require(
                tmp == null
                        ? !security("readOnlyRootFilesystem").asBoolean(false)
                        : isWritable(tmp),
                "it cannot write to /tmp; mount an emptyDir there");
        claim = findClaim();
    }

    private void requireProcess() {
        JsonNode container = manifests.container();
        String image = container.path("image").asString("");
        boolean pulls = container.path("imagePullPolicy").asString("").equals("Always");
        require(
                image.matches("(\\S*/)?mylog:(?!latest)\\w\\S*") && (!pulls || image.contains("/")),
                "ErrImagePull: the machines have mylog:1, and no registry has " + image);
        String memory = container.at("/resources/limits/memory").asString("1Gi");
        require(
                isAtLeast(memory, "256Mi"),
                "OOMKilled: the node needs 256Mi, and its limit is " + memory);
        String cpu = container.at("/resources/limits/cpu").asString("1");
        require(isAtLeast(cpu, "100m"), "it needs a CPU limit of 100m or more, and has " + cpu);
        require(security("runAsUser").asInt(10001) != 0, "it must not run as root");
        require(
                !container
                        .at("/lifecycle/postStart/exec/command/0")
                        .asString("")
                        .matches("(.*/)?(ba)?sh"),
                "its postStart hook fails, because the image may have no shell; remove the hook");
        require(
                manifests
                        .pod()
                        .path("dnsPolicy")
                        .asString("ClusterFirst")
                        .startsWith("ClusterFirst"),
                "with that dnsPolicy it finds no names of pods; remove it");
    }

    // A limit of 0 is none.
    private static boolean isAtLeast(String quantity, String least) {
        return amount(quantity).signum() == 0 || amount(quantity).compareTo(amount(least)) >= 0;
    }

    private void requireSettings() {
        String bind = setting("BIND", "0.0.0.0");
        require(
                List.of("0.0.0.0", "::", Environment.POD_IP, pod, host(pod)).contains(bind),
                "with MYLOG_BIND=%s no peer and no probe reaches it at its pod's address; remove that variable"
                        .formatted(bind));
        List<String> engines = Stream.of(EngineKind.values()).map(EngineKind::toString).toList();
        require(
                engines.contains(setting("ENGINE", "course")),
                "MYLOG_ENGINE must be one of " + engines);
        require(setting("FAULT", "").isEmpty(), "MYLOG_FAULT makes it lose a record; remove that");
        require(
                setting("DATA", "/").startsWith("/") && setting("CERTS", "/").startsWith("/"),
                "MYLOG_DATA and MYLOG_CERTS must be absolute paths");
        for (String line : acl().lines().toList()) {
            require(
                    line.strip().matches("\\S*(\\s+(produce|consume))*"),
                    "the ACL has an unknown action in the line '%s'".formatted(line));
        }
    }

    /// What the container has that the model does not judge, beyond the paths of the [Schema].
    List<String> unchecked() {
        List<String> unchecked = new ArrayList<>();
        String image = manifests.container().path("image").asString();
        if (!image.equals("mylog:1")) {
            unchecked.add("the image " + image);
        }
        for (String limit : manifests.container().at("/resources/limits").propertyNames()) {
            if (!limit.equals("memory")) {
                unchecked.add("whether resources.limits.%s is enough".formatted(limit));
            }
        }
        environment.unread().forEach(variable -> unchecked.add("the variable " + variable));
        return unchecked;
    }

    String setting(String name, String otherwise) {
        return environment.setting(name, otherwise);
    }

    String name() {
        return name;
    }

    List<String> peers() {
        return peers;
    }

    String host(String node) {
        return setting("DOMAIN", "").isEmpty() ? node : node + "." + setting("DOMAIN", "");
    }

    String acl() {
        return environment.isFromAConfigMap("ACL") ? setting("ACL", "") : "";
    }

    private JsonNode security(String field) {
        JsonNode own = manifests.container().path("securityContext").path(field);
        return own.isMissingNode() ? manifests.pod().path("securityContext").path(field) : own;
    }

    private void mount(JsonNode mount) {
        String at = folder("/" + mount.path("mountPath").asString());
        require(
                PROGRAM.stream().noneMatch(folder -> folder.startsWith(at)),
                "the mount at %s hides its program; choose another mountPath".formatted(at));
        JsonNode volume = manifests.volume(mount);
        volume.findValues("secret").forEach(secret -> environment.data("Secret", secret));
        volume.findValues("configMap").forEach(map -> environment.data("ConfigMap", map));
        mounts.put(at, mount);
    }

    private boolean isWritable(JsonNode mount) {
        JsonNode volume = manifests.volume(mount);
        return !mount.path("readOnly").asBoolean(false)
                && !volume.at("/persistentVolumeClaim/readOnly").asBoolean(false)
                && Stream.of("secret", "configMap", "projected", "downwardAPI")
                        .noneMatch(volume::has);
    }

    private static String folder(String path) {
        return (path + "/").replaceAll("/+", "/");
    }

    private String mountAbove(String path) {
        return mounts.keySet().stream().filter(folder(path)::startsWith).reduce("", (_, at) -> at);
    }

    private void requireCertificate(String folder, String pem) {
        String file = folder + "/" + pem;
        String at = mountAbove(file);
        JsonNode mount = mounts.get(at);
        int mode = -1;
        if (mount != null) {
            JsonNode volume = manifests.volume(mount);
            String inside =
                    mount.path("subPath").asString("") + folder(file).substring(at.length());
            for (JsonNode secret : volume.findValues("secret")) {
                if (!Environment.name(secret).asString().equals(SECRET)) {
                    continue;
                }
                int usual = volume.findPath("defaultMode").asInt(0644);
                mode = !secret.has("items") && folder(pem).equals(folder(inside)) ? usual : mode;
                for (JsonNode item : secret.path("items")) {
                    if (item.path("key").asString().equals(pem)
                            && folder(item.path("path").asString()).equals(folder(inside))) {
                        mode = item.path("mode").asInt(usual);
                    }
                }
            }
        }
        require(mode >= 0, "it has no %s; mount the Secret %s there".formatted(file, SECRET));
        require(
                (mode & 4) != 0 || security("fsGroup").isNumber(),
                "only root may read %s; set fsGroup".formatted(file));
    }

    private String findClaim() {
        String data = setting("DATA", DATA);
        String at = mountAbove(data);
        JsonNode mount = mounts.get(at);
        // The image's own VOLUME hides what is mounted further up.
        if (mount == null || (folder(data).startsWith(DATA + "/") && !at.startsWith(DATA + "/"))) {
            return "";
        }
        JsonNode volume = manifests.volume(mount);
        require(
                isWritable(mount),
                at + " is mounted read-only; mount a claim there, without readOnly");
        JsonNode size = manifests.claim(volume).at("/spec/resources/requests/storage");
        if (size.isMissingNode()) {
            return "";
        }
        require(
                isAtLeast(size.asString(), "1Mi"),
                "its claim asks for %s bytes; write the size like 1Gi"
                        .formatted(amount(size.asString()).toPlainString()));
        JsonNode shared = volume.at("/persistentVolumeClaim/claimName");
        require(
                security("fsGroup").isNumber(),
                "AccessDeniedException: the new volume at %s belongs to root; set fsGroup"
                        .formatted(at));
        return shared.asString(mount.path("name").asString() + "-" + pod);
    }

    private void require(boolean isSo, String otherwise) {
        require(pod, isSo, otherwise);
    }

    static void require(String pod, boolean isSo, String otherwise) {
        if (!isSo) {
            throw new Story("The node in " + pod + " cannot work.", List.of(), otherwise + ".");
        }
    }
}
