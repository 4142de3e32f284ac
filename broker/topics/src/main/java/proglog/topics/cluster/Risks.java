package proglog.topics.cluster;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaEntry;

/// Judges whether a partition tolerates fewer failures than its cluster lets an operator expect.
/// The commands, the console and the metrics all show this judgement. Immutable.
///
/// A sentence names neither the partition nor its offsets, so that the partitions with the same
/// risk can be listed together.
///
/// @param nodes all nodes of the cluster
/// @param zones by the name of the node; absent or empty for a node without a zone
public record Risks(ReplicaSet replicas, Collection<String> nodes, Map<String, String> zones) {

    /// Why a partition is at risk, the most urgent first.
    public enum Reason {
        NODE_LEFT,
        OUT_OF_SYNC,
        FEW_REPLICAS,
        FEW_ZONES,
        TWO_ZONES;

        /// Its name in the metrics.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// All that the judgement of any partition depends on, besides [ReplicaSet#basis]. It is equal
    /// for as long as none of that changes.
    public static List<?> basis(
            Collection<String> nodes,
            Map<String, String> zones,
            Function<String, Optional<NodeReport>> reports) {
        Map<String, Optional<List<Boolean>>> states = new HashMap<>();
        for (String node : zones.keySet()) { // each node that has reported
            states.put(node, reports.apply(node).map(Risks::flags));
        }
        return List.of(List.copyOf(nodes), Map.copyOf(zones), states);
    }

    private static List<Boolean> flags(NodeReport node) {
        return List.of(node.getIsStopping(), node.getIsDraining(), node.getIsMarkedDraining());
    }

    /// For each reason that holds, a sentence with what to do. Empty for a sound partition.
    public Map<Reason, String> all() {
        Map<Reason, String> all = new EnumMap<>(Reason.class);
        nodeLeft().ifPresent(text -> all.put(Reason.NODE_LEFT, text));
        outOfSync().ifPresent(text -> all.put(Reason.OUT_OF_SYNC, text));
        fewReplicas().ifPresent(text -> all.put(Reason.FEW_REPLICAS, text));
        fewZones()
                .ifPresentOrElse(
                        text -> all.put(Reason.FEW_ZONES, text),
                        () -> twoZones().ifPresent(text -> all.put(Reason.TWO_ZONES, text)));
        return all;
    }

    private Optional<String> nodeLeft() {
        List<String> left = absent().stream().filter(node -> !nodes.contains(node)).toList();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s %s left the cluster with a replica, so %s; %s"
                        .formatted(
                                String.join(", ", left),
                                left.size() == 1 ? "has" : "have",
                                tolerance(),
                                hasMajority()
                                        ? "bring the node back, or move the replica with proglog"
                                                + " log move, after adding a node if none is free"
                                        : "bring a node back, or see proglog log recover"));
    }

    private Optional<String> outOfSync() {
        List<String> absent = absent().stream().filter(nodes::contains).toList();
        if (absent.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s, so %s; %s"
                        .formatted(
                                absent.stream().map(this::state).collect(Collectors.joining(", ")),
                                tolerance(),
                                remedy(absent)));
    }

    /// The nodes whose replicas are not in sync, unless others stand in for them.
    public List<String> absent() {
        List<String> inSync = replicas.inSync();
        boolean allCount = replicas.needsRecovery();
        return replicas.missing() == 0 && !allCount
                ? List.of()
                : holders(replica -> allCount || !Assignments.isWithdrawn(replica)).stream()
                        .filter(node -> !inSync.contains(node))
                        .toList();
    }

    private String state(String node) {
        if (isAway(node)) {
            return node + (replicas.reports().apply(node).isEmpty() ? " is down" : " is stopping");
        }
        return "the replica on " + node + (isBroken(node) ? " does not work" : " is catching up");
    }

    private String remedy(List<String> absent) {
        String away = absent.stream().filter(this::isAway).collect(Collectors.joining(", "));
        if (!away.isEmpty()) {
            return "start %s, or %s"
                    .formatted(
                            away,
                            hasMajority()
                                    ? "move the replica with proglog log move"
                                    : "see proglog log recover");
        }
        if (replicas.needsRecovery()) {
            return "proglog log describe gives the cause; if that lasts, see proglog log recover";
        }
        String remedy =
                absent.stream().anyMatch(this::isBroken)
                        ? "proglog log describe gives the cause"
                        : "stop no node until the replicas are in sync";
        return replicas.hasLeader()
                ? remedy
                : remedy + "; if the partition stays without a leader, see proglog log recover";
    }

    private boolean isAway(String node) {
        return replicas.reports().apply(node).map(NodeReport::getIsStopping).orElse(true);
    }

    private boolean isBroken(String node) {
        return !replicas.report(node).getProblem().isEmpty();
    }

    // How many of the voters in sync a majority does not need.
    private int spare() {
        return replicas.inSync().size() - (holders(Assignments::votes).size() / 2 + 1);
    }

    private boolean hasMajority() {
        return spare() >= 0 && !replicas.needsRecovery();
    }

    private String tolerance() {
        if (!hasMajority()) {
            return "no majority of the replicas is in sync";
        }
        return spare() == 0
                ? "one more failure can stop the partition"
                : "the partition tolerates fewer failures";
    }

    private Optional<String> fewReplicas() {
        int count = staying().size();
        int possible = Math.min(Assignments.REPLICATION_FACTOR, usableNodes().size());
        if (count >= possible) {
            return Optional.empty();
        }
        return Optional.of(
                "the partition has %s of the %s replicas that the cluster could hold, so one failure can stop it; it gets another one as soon as a further node is up and below its max-log-copies"
                        .formatted(count, possible));
    }

    private Optional<String> fewZones() {
        List<String> used = staying().stream().map(this::zone).toList();
        List<String> unused = offeredZones().stream().filter(one -> !used.contains(one)).toList();
        Optional<String> planned = crowdedZone(staying());
        if (planned.isPresent()) {
            return planned.filter(_ -> !unused.isEmpty())
                    .map(zone ->
                            "%s; run proglog rebalance while a node of zone %s is up"
                                    .formatted(crowding(zone), String.join(" or ", unused)));
        }
        return crowdedZone(holders(Assignments::votes))
                .map(zone -> crowding(zone) + "; wait until the replica that joins is a voter");
    }

    // Nodes that are all in one zone promise nothing about the loss of a zone.
    private Optional<String> twoZones() {
        return crowdedZone(staying())
                .filter(_ -> offeredZones().size() > 1)
                .map(zone ->
                        crowding(zone) + "; add a node in a third zone, and run proglog rebalance");
    }

    private static String crowding(String zone) {
        return "zone %s has a majority of the replicas, so its failure stops the partition"
                .formatted(zone);
    }

    // The zone of several of `holders`, if those are a majority.
    private Optional<String> crowdedZone(List<String> holders) {
        List<String> all = holders.stream().map(this::zone).toList();
        long majority = Math.max(2, all.size() / 2 + 1);
        return all.stream()
                .filter(zone -> !zone.isEmpty())
                .filter(zone -> all.stream().filter(zone::equals).count() >= majority)
                .findFirst();
    }

    private List<String> offeredZones() {
        return usableNodes().stream()
                .map(this::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    // An operator expects nothing of a node that is being emptied.
    private List<String> usableNodes() {
        return nodes.stream().filter(node -> !isDraining(node)).toList();
    }

    private boolean isDraining(String node) {
        return replicas.reports()
                .apply(node)
                .filter(report -> report.getIsDraining() || report.getIsMarkedDraining())
                .isPresent();
    }

    private String zone(String node) {
        return zones.getOrDefault(node, "");
    }

    private List<String> staying() {
        return holders(replica -> !replica.getIsLeaving());
    }

    private List<String> holders(Predicate<ReplicaEntry> which) {
        return replicas.partition().getReplicasList().stream()
                .filter(which)
                .map(ReplicaEntry::getNode)
                .sorted()
                .toList();
    }
}
