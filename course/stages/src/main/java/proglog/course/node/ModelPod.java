package proglog.course.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// A pod of the [KubernetesModel]: the state of its node, and what the kubelet's probes make of it.
/// Times are in seconds. For one thread only.
final class ModelPod {

    static final int START = 15;
    static final int CATCH_UP = 60;
    static final int SHUTDOWN = 25;

    /// A volume. The volumes of one log share one set of voters; an empty volume has no voters.
    static final class Disk {
        final int machine; // kind's volumes are directories, which cannot move
        Set<String> voters = new HashSet<>();

        Disk(int machine) {
            this.machine = machine;
        }
    }

    final String name;
    final int ordinal;
    final int machine;
    final int version;
    final Container container;
    final Disk disk;

    int age; // of the process
    int following; // for so long the node has had a leader
    int stopping = -1; // since it was deleted
    int readyFor; // in the eyes of Kubernetes
    boolean isFound; // the other nodes have resolved its name
    boolean hasLeader;
    boolean hasFailed; // its Raft has stopped permanently

    private final JsonNode spec;
    private final Map<String, Integer> failures = new HashMap<>(); // in a row, by probe
    private int successes; // of the readiness probe, in a row
    private boolean hasStarted;
    private boolean passesReadiness;

    ModelPod(
            Manifests manifests,
            String name,
            int ordinal,
            int machine,
            int version,
            Map<String, Disk> claims) {
        this.name = name;
        this.ordinal = ordinal;
        this.machine = machine;
        this.version = version;
        this.spec = manifests.container();
        this.container = new Container(manifests, name);
        this.disk =
                container.claim.isEmpty()
                        ? new Disk(machine)
                        : claims.computeIfAbsent(container.claim, _ -> new Disk(machine));
    }

    boolean runs() {
        return age >= START && stopping < 0 && !hasFailed;
    }

    boolean isVoter() {
        return disk.voters.contains(container.name());
    }

    /// Whether it can acknowledge an append, which is what `/ready` says.
    boolean serves() {
        return runs() && hasLeader && isVoter() && following >= CATCH_UP;
    }

    /// Lets a second pass, and returns the probe that kills the container, or an empty string.
    String probe() {
        age++;
        String killer = hasStarted ? "livenessProbe" : "startupProbe";
        if (isDue(killer) && passes(killer)) {
            hasStarted = true;
        }
        if (hasStarted && isDue("readinessProbe")) {
            successes = passes("readinessProbe") ? successes + 1 : 0;
            passesReadiness =
                    successes >= number("readinessProbe", "successThreshold", 1)
                            || (passesReadiness && !hasGivenUp("readinessProbe"));
        }
        readyFor = passesReadiness && stopping < 0 ? readyFor + 1 : 0;
        return stopping < 0 && hasGivenUp(killer) ? killer : "";
    }

    void restart() {
        age = following = successes = 0;
        hasStarted = passesReadiness = hasFailed = false;
        failures.clear();
    }

    private boolean isDue(String probe) {
        int since = age - 1 - spec.path(probe).path("initialDelaySeconds").asInt(0);
        return !spec.has(probe) || (since >= 0 && since % number(probe, "periodSeconds", 10) == 0);
    }

    private boolean hasGivenUp(String probe) {
        return failures.getOrDefault(probe, 0) >= number(probe, "failureThreshold", 3);
    }

    private int number(String probe, String field, int usual) {
        int given = spec.path(probe).path(field).asInt(0);
        return given > 0 ? given : usual;
    }

    private boolean passes(String probe) {
        boolean passes = fault(probe).isEmpty();
        failures.put(probe, passes ? 0 : failures.getOrDefault(probe, 0) + 1);
        return passes;
    }

    /// Why that probe fails now; empty if it succeeds, or if there is none.
    String fault(String probe) {
        JsonNode http = spec.path(probe).path("httpGet");
        JsonNode target = spec.path(probe).findPath("port");
        int port =
                (target.isString()
                                ? Manifests.last(spec.path("ports"), "/name", target)
                                        .path("containerPort")
                                : target)
                        .asInt(0);
        if (!spec.has(probe)) {
            return "";
        } else if (!http.isObject() && !spec.path(probe).has("tcpSocket")) {
            return "the image has no shell, and gRPC wants a certificate; use httpGet";
        } else if (port == 0) {
            return "the container has no port with the name " + target;
        } else if (age < START) {
            return "the node needs %s s to start".formatted(START);
        } else if (!http.isObject()) {
            boolean hasRaft = !disk.voters.isEmpty() && (port == 8400 || port == 8402);
            return port == 8403 || hasRaft ? "" : "nothing listens on the port " + target;
        } else if (port != 8403
                || http.has("host")
                || !http.path("scheme").asString("HTTP").equals("HTTP")) {
            return "only the pod's port 8403 responds, in plain HTTP; the probe asks " + http;
        }
        return switch (http.path("path").asString("")) {
            case "/metrics", "metrics" -> "";
            case "/live", "live" -> hasFailed ? "/live returns 503" : "";
            case "/ready", "ready" ->
                    serves() ? "" : "/ready returns 503 until it has caught up with a majority";
            default -> "the node has no path " + http.path("path");
        };
    }
}
