package proglog.course.node;

import static java.util.Comparator.comparingInt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import proglog.course.Story;
import tools.jackson.databind.JsonNode;

/// Plays, second by second, what Kubernetes and the nodes of stage empty-disks would do with the
/// reader's manifests, while a client appends. It throws a [Story] as soon as a record is lost, a
/// second log begins, or a probe kills a healthy node. For one thread only.
final class KubernetesModel {

    static final int PATIENCE = 1_800; // seconds

    final Manifests manifests;
    final List<ModelPod> pods = new ArrayList<>();
    final Map<String, ModelPod.Disk> claims = new HashMap<>();
    final List<String> steps = new ArrayList<>();
    Predicate<Integer> isSchedulable = _ -> true; // by machine
    Runnable rule = () -> {}; // checked every second
    int version = 1;

    private final boolean isStatefulSet;
    private final JsonNode spec;
    private final Scheduler scheduler;
    private final Map<Integer, String> claimsByOrdinal = new HashMap<>();
    private int now;
    private int created;
    private int acknowledged;

    private KubernetesModel(Manifests manifests) {
        this.manifests = manifests;
        this.spec = manifests.spec();
        this.scheduler = new Scheduler(manifests, pods);
        this.isStatefulSet = manifests.all("Deployment").isEmpty();
    }

    /// Applies the manifests, and returns when every node serves.
    static KubernetesModel start(Manifests manifests) {
        var model = new KubernetesModel(manifests);
        model.tell("kubectl apply -f k8s, in the namespace %s".formatted(Container.NAMESPACE));
        model.play(1, () -> false);
        model.require(model.whyPending().isEmpty(), "Not all pods start.", model.whyPending());
        model.settle();
        model.steps.clear();
        List<String> names = model.pods.stream().map(pod -> pod.name).toList();
        model.tell("a client appends to the log of " + String.join(", ", names));
        return model;
    }

    void tell(String step) {
        steps.add(String.format(Locale.ROOT, "%2d:%02d  %s", now / 60, now % 60, step));
    }

    void require(boolean isSo, String broken, String advice) {
        if (!isSo) {
            throw new Story(
                    broken, steps.subList(Math.max(0, steps.size() - 12), steps.size()), advice);
        }
    }

    /// Plays until `isDone`, for `seconds` at most, and returns whether it is done.
    boolean play(int seconds, BooleanSupplier isDone) {
        for (int end = now + seconds; now < end && !isDone.getAsBoolean(); ) {
            now++;
            List.copyOf(pods).forEach(this::runKubelet);
            runController();
            pods.forEach(this::runNode);
            acknowledged += takesAppends() ? 1 : 0;
            rule.run();
        }
        return isDone.getAsBoolean();
    }

    void settle() {
        BooleanSupplier isWell =
                () -> count(pod -> pod.serves() && pod.readyFor > 0) == manifests.replicas();
        if (!play(PATIENCE, isWell)) {
            require(false, "Half an hour later, not all nodes are ready.", diagnosis());
        }
    }

    int count(Predicate<ModelPod> test) {
        int count = 0;
        for (ModelPod pod : pods) {
            count += test.test(pod) ? 1 : 0;
        }
        return count;
    }

    boolean takesAppends() {
        int serving = count(ModelPod::serves);
        return count(pod -> pod.serves() && 2 * serving > pod.disk.voters.size()) > 0;
    }

    void delete(ModelPod pod, String by) {
        tell("%s deletes %s".formatted(by, pod.name));
        pod.stopping = 0;
        pod.readyFor = 0;
    }

    /// Deletes `pod` if the disruption budget allows that.
    void evict(ModelPod pod) {
        List<JsonNode> budgets =
                manifests.all("PodDisruptionBudget").stream()
                        .map(budget -> budget.path("spec"))
                        .filter(budget -> manifests.selectsPods(budget.path("selector")))
                        .toList();
        require(budgets.size() < 2, "No pod with two budgets can be evicted.", "Keep one.");
        int needed = 0;
        for (JsonNode budget : budgets) {
            require(
                    budget.has("minAvailable") || budget.has("maxUnavailable"),
                    "The drain never ends.",
                    "A budget without minAvailable or maxUnavailable allows no eviction.");
            needed =
                    budget.has("minAvailable")
                            ? manifests.count(budget.path("minAvailable"))
                            : manifests.replicas() - manifests.count(budget.path("maxUnavailable"));
        }
        if (count(other -> other.readyFor > 0 && !other.equals(pod)) >= needed) {
            delete(pod, "the drain");
        }
    }

    private void runKubelet(ModelPod pod) {
        boolean wasReady = pod.readyFor > 0;
        String killer = pod.probe();
        if (!killer.isEmpty()) {
            tell("the %s of %s fails: %s".formatted(killer, pod.name, pod.fault(killer)));
            require(
                    pod.hasFailed,
                    "Kubernetes kills %s, and a restart cannot help it.".formatted(pod.name),
                    "A probe that kills must wait for the start, and depend on no other node.");
            tell("Kubernetes restarts the container of %s".formatted(pod.name));
            pod.restart();
        } else if (!wasReady && pod.readyFor > 0) {
            tell(
                    "Kubernetes calls %s ready%s"
                            .formatted(pod.name, pod.serves() ? "" : ", too early"));
        }
        if (pod.stopping >= 0 && ++pod.stopping > ModelPod.SHUTDOWN) {
            pods.remove(pod);
        }
    }

    private void runController() {
        boolean isOrdered =
                isStatefulSet && !spec.path("podManagementPolicy").asString("").equals("Parallel");
        for (int i = 0; i < manifests.replicas(); i++) {
            int ordinal = i;
            // A Deployment does not wait until the old pod is gone.
            if (count(pod -> pod.ordinal == ordinal && (isStatefulSet || pod.stopping < 0)) == 0
                    && (!isOrdered
                            || count(pod -> pod.ordinal < ordinal && isAvailable(pod)) == i)) {
                scheduler
                        .choose(isSchedulable.and(machine -> hasItsVolume(ordinal, machine)))
                        .ifPresent(machine -> create(ordinal, machine));
            }
        }
        if (count(pod -> pod.version < version) > 0) {
            rollOut();
        }
    }

    // A pod that has no volume yet gets one on any machine.
    private boolean hasItsVolume(int ordinal, int machine) {
        ModelPod.Disk disk = claims.get(claimsByOrdinal.getOrDefault(ordinal, ""));
        return disk == null || disk.machine == machine;
    }

    private void rollOut() {
        JsonNode rolling = spec.at("/updateStrategy/rollingUpdate");
        int unavailable = manifests.replicas() - count(this::isAvailable);
        if (!spec.at("/updateStrategy/type").asString("").equals("OnDelete")
                && unavailable < manifests.count(rolling.path("maxUnavailable"))) {
            pods.stream()
                    .filter(pod -> pod.version < version && pod.stopping < 0)
                    .filter(pod -> pod.ordinal >= rolling.path("partition").asInt(0))
                    .max(comparingInt(pod -> pod.ordinal))
                    .ifPresent(pod -> delete(pod, "the rollout"));
        }
    }

    private boolean isAvailable(ModelPod pod) {
        return pod.readyFor > spec.path("minReadySeconds").asInt(0);
    }

    private void create(int ordinal, int machine) {
        String suffix = isStatefulSet ? "" + ordinal : Integer.toString(++created * 7_654_321, 36);
        var pod =
                new ModelPod(
                        manifests,
                        manifests.name() + "-" + suffix,
                        ordinal,
                        machine,
                        version,
                        claims);
        String claim = pod.container.claim;
        claimsByOrdinal.put(ordinal, claim);
        String disk = claim.isEmpty() ? "an empty directory for its log" : "the claim " + claim;
        tell("%s starts on machine %s, with %s".formatted(pod.name, machine, disk));
        for (ModelPod other : pods) {
            require(
                    !other.disk.equals(pod.disk),
                    "%s and %s write to the same files.".formatted(other.name, pod.name),
                    "Only a StatefulSet's volumeClaimTemplates give each pod a claim of its own.");
            require(
                    !isStatefulSet || !other.container.name().equals(pod.container.name()),
                    "Two nodes are called %s.".formatted(pod.container.name()),
                    "Leave MYLOG_NAME out, so that a node has the name of its pod.");
        }
        pods.add(pod);
    }

    private void runNode(ModelPod pod) {
        if (pod.age == 0 || pod.readyFor == 1) { // DNS changes only then
            pod.isFound |= dnsFault(pod).isEmpty();
        }
        if (pod.runs() && pod.disk.voters.isEmpty()) {
            foundOrJoin(pod);
        }
        Set<String> voters = pod.disk.voters;
        int heard =
                count(other ->
                        hears(pod, other) && other.isVoter() && other.disk.voters.equals(voters));
        pod.hasLeader = pod.runs() && 2 * heard > voters.size();
        pod.following += pod.hasLeader ? 1 : 0;
        if (pod.hasLeader && pod.following >= ModelPod.CATCH_UP) {
            voters.add(pod.container.name());
        }
    }

    private static boolean hears(ModelPod pod, ModelPod other) {
        return other.runs() && (pod.equals(other) || (pod.isFound && other.isFound));
    }

    private void foundOrJoin(ModelPod pod) {
        String name = pod.container.name();
        List<String> peers = pod.container.peers();
        List<ModelPod> asked =
                pods.stream()
                        .filter(other ->
                                peers.contains(other.container.name()) && hears(pod, other))
                        .toList();
        for (ModelPod other : asked) {
            if (other.hasLeader && other.container.peers().size() > 1) {
                other.disk.voters.remove(name);
                pod.disk.voters = other.disk.voters;
                return;
            }
        }
        if (peers.getFirst().equals(name)
                && asked.size() == new HashSet<>(peers).size()
                && asked.stream().allMatch(other -> other.disk.voters.isEmpty())) {
            tell("%s finds no files and no cluster, and begins an empty log".formatted(pod.name));
            require(
                    count(other -> other.runs() && other.isVoter()) == 0,
                    "There are two logs, each with a leader: a split brain.",
                    "Without the same MYLOG_PEERS on every pod, each node is a cluster of one.");
            require(
                    acknowledged == 0,
                    "All acknowledged records are lost.",
                    "Only a claim outlives its pod. Is one from a StatefulSet's"
                            + " volumeClaimTemplates"
                            + " mounted at %s, and retained?"
                                    .formatted(pod.container.setting("DATA", "/var/lib/mylog")));
            pod.disk.voters.add(name);
        }
    }

    // Why the name that the node advertises does not lead to its pod; empty if it does.
    private String dnsFault(ModelPod pod) {
        JsonNode service = manifests.find("Service", spec.path("serviceName"));
        JsonNode selector = service.at("/spec/selector");
        String host = pod.container.host(pod.container.name());
        String given =
                "%s.%s.%s.svc.cluster.local"
                        .formatted(
                                pod.name,
                                spec.path("serviceName").asString(""),
                                Container.NAMESPACE);
        String why = "";
        if (!service.isObject()) {
            why = "no Service has the serviceName of a StatefulSet";
        } else if (!Manifests.isHeadless(service)) {
            why = "only a headless Service promises a name for each pod";
        } else if (selector.isEmpty() || !Selectors.hasAll(manifests.labels(), selector)) {
            why = "the Service's selector matches no pod";
        } else if (!host.contains(".")
                || List.of(
                                "",
                                ".cluster.local",
                                ".svc.cluster.local",
                                "." + Container.NAMESPACE + ".svc.cluster.local")
                        .stream()
                        .noneMatch(searched -> given.equals(host + searched))) {
            why = "the pod's name is " + given;
        } else if (pod.readyFor == 0
                && !service.at("/spec/publishNotReadyAddresses").asBoolean(false)) {
            why = "the Service publishes only ready pods, and none is ready without its peers";
        }
        return why.isEmpty() ? "" : "DNS has no address for %s: %s.".formatted(host, why);
    }

    /// Why a pod that is missing fits no machine; empty if none is missing, or if it fits.
    String whyPending() {
        List<String> why = scheduler.whyPending(isSchedulable);
        return pods.size() >= manifests.replicas() || why.isEmpty()
                ? ""
                : "A pod stays Pending, because it fits no machine. " + String.join(" ", why);
    }

    /// What the manifests have that the model does not judge.
    List<String> unchecked() {
        List<String> unchecked = new ArrayList<>(manifests.unchecked());
        unchecked.addAll(pods.getFirst().container.unchecked());
        for (JsonNode service : manifests.all("Service")) {
            if (!service.at("/metadata/name").equals(spec.path("serviceName"))) {
                unchecked.add("where the %s leads".formatted(Manifests.title(service)));
            }
        }
        return unchecked;
    }

    private String diagnosis() {
        if (!whyPending().isEmpty()) {
            return whyPending();
        }
        for (ModelPod pod : pods) {
            if (pod.serves() && pod.readyFor == 0) {
                String fault = pod.fault("readinessProbe");
                return fault.isEmpty()
                        ? "The probes take too long. Lower the delay, period or successThreshold of"
                                + " the readinessProbe."
                        : "The readinessProbe fails: %s.".formatted(fault);
            } else if (!pod.serves() && !pod.isFound) {
                return dnsFault(pod);
            }
        }
        return pods.size() < manifests.replicas()
                ? "With OrderedReady, the next pod starts when this one is ready, and this one"
                        + " waits for the next."
                : "MYLOG_PEERS is %s. Are those the names of the pods?"
                        .formatted(pods.getFirst().container.peers());
    }
}
