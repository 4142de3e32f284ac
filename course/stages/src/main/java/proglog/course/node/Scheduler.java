package proglog.course.node;

import static java.util.Comparator.comparingLong;
import static proglog.course.node.Schema.amount;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Chooses the machine for the next of the reader's pods. Of the machines that the manifests allow
/// it takes the worst, the first, so only the reader's own rules spread the pods.
///
/// The machines are those of `ch10-deploy/full-road/kind.yaml`: workers without zones, and a
/// control plane whose taint keeps the pods away.
///
/// @param pods those that have a machine
record Scheduler(Manifests manifests, List<ModelPod> pods) {

    static final int MACHINES = 5; // the workers, from 1 on
    static final int CONTROL_PLANE = 0;
    static final Map<String, String> ROOM =
            Map.of("cpu", "4", "memory", "16Gi", "ephemeral-storage", "100Gi");
    static final String LARGEST_DISK = "1Ti";

    private static final String REQUIRED = "/requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "/preferredDuringSchedulingIgnoredDuringExecution";

    static Map<String, String> labels(int machine) {
        String host =
                switch (machine) {
                    case CONTROL_PLANE -> "kind-control-plane";
                    case 1 -> "kind-worker";
                    default -> "kind-worker" + machine;
                };
        return Map.of("kubernetes.io/hostname", host, "kubernetes.io/os", "linux");
    }

    private static Stream<Integer> machines() {
        return IntStream.rangeClosed(1, MACHINES).boxed();
    }

    Optional<Integer> choose(Predicate<Integer> isSchedulable) {
        return machines()
                .filter(isSchedulable)
                .filter(machine -> faults(machine).isEmpty())
                .min(comparingLong(this::crowding));
    }

    /// Why the next pod fits none of these machines; empty if it fits one.
    List<String> whyPending(Predicate<Integer> isSchedulable) {
        return choose(isSchedulable).isPresent()
                ? List.of()
                : machines()
                        .filter(isSchedulable)
                        .map(machine -> faults(machine).getFirst())
                        .distinct()
                        .toList();
    }

    private List<String> faults(int machine) {
        List<String> faults = new ArrayList<>();
        JsonNode pod = manifests.pod();
        if (pod.path("schedulingGates").size() > 0
                || !pod.path("schedulerName")
                        .asString("default-scheduler")
                        .equals("default-scheduler")) {
            faults.add("No scheduler takes it. Remove schedulerName and schedulingGates.");
        }
        if (!isSelected(machine)) {
            faults.add(
                    "Its nodeSelector or nodeAffinity asks for labels that a machine lacks. Those"
                            + " select machines, not pods; remove them.");
        }
        checkClaims(faults);
        checkRoom(machine, faults);
        checkNeighbours(machine, faults);
        return faults;
    }

    private boolean isSelected(int machine) {
        Map<String, String> labels = labels(machine);
        JsonNode terms =
                manifests.pod().at("/affinity/nodeAffinity" + REQUIRED + "/nodeSelectorTerms");
        return Selectors.hasAll(labels, manifests.pod().path("nodeSelector"))
                && (terms.isMissingNode()
                        || terms.valueStream()
                                .anyMatch(term ->
                                        !term.isEmpty() && Selectors.selects(term, labels)));
    }

    private void checkClaims(List<String> faults) {
        for (JsonNode volume : manifests.volumes()) {
            JsonNode shared = volume.at("/persistentVolumeClaim/claimName");
            JsonNode claim = manifests.claim(volume);
            if (shared.isString() && !claim.isObject()) {
                faults.add("There is no claim %s. Use volumeClaimTemplates.".formatted(shared));
            } else if (claim.isObject() && !hasDisk(claim.path("spec"))) {
                faults.add(
                        "No disk fits the claim %s. Ask only for ReadWriteOnce and up to %s, and leave out storageClassName."
                                .formatted(claim.at("/metadata/name"), LARGEST_DISK));
            } else if (shared.isString()
                    && claim.at("/spec/accessModes/0").asString().equals("ReadWriteOncePod")
                    && !pods.isEmpty()) {
                faults.add(
                        "Another pod has the claim %s. Use volumeClaimTemplates."
                                .formatted(shared));
            }
        }
    }

    private static boolean hasDisk(JsonNode wish) {
        BigDecimal size = amount(wish.at("/resources/requests/storage").asString());
        return wish.path("accessModes")
                        .valueStream()
                        .noneMatch(mode -> mode.asString().endsWith("Many"))
                && size.compareTo(amount(LARGEST_DISK)) <= 0
                && wish.path("storageClassName").asString("standard").equals("standard")
                && wish.path("volumeMode").asString("Filesystem").equals("Filesystem")
                && wish.path("selector").isEmpty()
                && !wish.has("volumeName");
    }

    // A limit without a request is also the request.
    private void checkRoom(int machine, List<String> faults) {
        long others = pods.stream().filter(pod -> pod.machine == machine).count();
        JsonNode resources = manifests.container().path("resources");
        for (String kind : List.of("requests", "limits")) {
            for (var wish : resources.path(kind).properties()) {
                String name = wish.getKey();
                String room = ROOM.getOrDefault(name, "0");
                BigDecimal each =
                        amount(
                                resources
                                        .path("requests")
                                        .path(name)
                                        .asString(wish.getValue().asString()));
                if (each.multiply(BigDecimal.valueOf(others + 1)).compareTo(amount(room)) > 0) {
                    faults.add(
                            "Each pod asks for %s: %s in its %s, and a machine has %s for all its pods. Ask for less%s."
                                    .formatted(
                                            name,
                                            wish.getValue().asString(),
                                            kind,
                                            room,
                                            name.equals("cpu") ? "; half a core is 500m" : ""));
                }
            }
        }
        if (others > 0
                && manifests.container().findValues("hostPort").stream()
                        .anyMatch(port -> port.asInt() > 0)) {
            faults.add(
                    "Another pod has its hostPort. Remove that; pods reach each other without it.");
        }
    }

    private void checkNeighbours(int machine, List<String> faults) {
        for (JsonNode rule : manifests.pod().at("/affinity/podAntiAffinity" + REQUIRED)) {
            if (neighbours(rule, machine, _ -> true) > 0) {
                faults.add(
                        "Its required podAntiAffinity allows one pod for each %s. Make the rule a preferred one."
                                .formatted(rule.path("topologyKey")));
            }
        }
        for (JsonNode rule : manifests.pod().at("/affinity/podAffinity" + REQUIRED)) {
            boolean isFirst = pods.isEmpty() && manifests.selectsPods(rule.path("labelSelector"));
            if (domain(rule, machine).isEmpty()
                    || (!isFirst && neighbours(rule, machine, _ -> true) == 0)) {
                faults.add("Its required podAffinity finds no pod to join. Remove that rule.");
            }
        }
        for (JsonNode rule : spreads("DoNotSchedule").toList()) {
            if (domain(rule, machine).isEmpty()
                    || skew(rule, machine) > rule.path("maxSkew").asInt()) {
                faults.add(
                        "It cannot be spread over the machines' label %s. Use kubernetes.io/hostname and ScheduleAnyway."
                                .formatted(rule.path("topologyKey")));
            }
        }
    }

    // A machine that is drained, tainted or has failed still counts, as one with few pods.
    private long skew(JsonNode rule, int machine) {
        boolean skipsTainted = rule.path("nodeTaintsPolicy").asString("").equals("Honor");
        List<Integer> eligible =
                IntStream.rangeClosed(skipsTainted ? 1 : CONTROL_PLANE, MACHINES)
                        .boxed()
                        .filter(this::isSelected)
                        .toList();
        long domains = eligible.stream().map(other -> domain(rule, other)).distinct().count();
        long least =
                domains < rule.path("minDomains").asInt(1)
                        ? 0
                        : eligible.stream()
                                .mapToLong(other -> staying(rule, other))
                                .min()
                                .orElse(0);
        int itself = manifests.selectsPods(rule.path("labelSelector")) ? 1 : 0;
        return staying(rule, machine) + itself - least;
    }

    // How many pods the rules that are only wishes would rather keep away from this machine.
    private long crowding(int machine) {
        Stream<JsonNode> apart =
                manifests
                        .pod()
                        .at("/affinity/podAntiAffinity" + PREFERRED)
                        .valueStream()
                        .map(weighted -> weighted.path("podAffinityTerm"));
        return Stream.concat(apart, spreads("ScheduleAnyway"))
                .filter(rule -> rule.path("maxSkew").asInt(1) == 1)
                .mapToLong(rule -> staying(rule, machine))
                .sum();
    }

    private Stream<JsonNode> spreads(String whenUnsatisfiable) {
        return manifests
                .pod()
                .path("topologySpreadConstraints")
                .valueStream()
                .filter(rule ->
                        rule.path("whenUnsatisfiable").asString().equals(whenUnsatisfiable));
    }

    private long staying(JsonNode rule, int machine) {
        return neighbours(rule, machine, pod -> pod.stopping < 0);
    }

    private long neighbours(JsonNode rule, int machine, Predicate<ModelPod> counts) {
        Optional<String> domain = domain(rule, machine);
        return domain.isPresent() && manifests.selectsPods(rule.path("labelSelector"))
                ? pods.stream()
                        .filter(counts)
                        .filter(pod -> domain(rule, pod.machine).equals(domain))
                        .count()
                : 0;
    }

    private static Optional<String> domain(JsonNode rule, int machine) {
        return Optional.ofNullable(labels(machine).get(rule.path("topologyKey").asString()));
    }
}
