package proglog.topics.catalogue;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.Registry;

/// Reads and changes what the registry says about nodes. [BrokerIds] does so for their ids.
public final class NodeEntries {

    private NodeEntries() {}

    /// The names of the nodes that have a replica.
    public static Set<String> holders(CatalogueState all) {
        Set<String> names = new TreeSet<>();
        all.getPartitionsMap()
                .values()
                .forEach(partition -> names.addAll(Assignments.nodes(partition)));
        return names;
    }

    public static boolean isDraining(Registry registry, String node) {
        return registry.getNodesOrDefault(node, NodeEntry.getDefaultInstance()).getIsDraining();
    }

    /// `registry` in which `nodes` are draining, too.
    public static Registry draining(Registry registry, Collection<String> nodes) {
        Registry.Builder after = registry.toBuilder();
        for (String node : nodes) {
            NodeEntry entry = after.getNodesOrDefault(node, NodeEntry.getDefaultInstance());
            after.putNodes(node, entry.toBuilder().setIsDraining(true).build());
        }
        return after.build();
    }

    /// `registry` in which no node is draining.
    public static Registry withoutDraining(Registry registry) {
        Registry.Builder after = registry.toBuilder().clearNodes();
        registry.getNodesMap()
                .forEach((node, entry) -> {
                    if (entry.hasBrokerId()) {
                        after.putNodes(node, entry.toBuilder().clearIsDraining().build());
                    }
                });
        return after.build();
    }

    public static Registry without(Registry registry, List<String> nodes) {
        Registry.Builder after = registry.toBuilder();
        nodes.forEach(after::removeNodes);
        return after.build();
    }

    /// `registry` after the restore or recovery on `seed` that is the entry at `index`. The new
    /// cluster needs all its nodes, so none is draining. The ids stay, unless `seed` has a new
    /// name: the old names would then only keep the new nodes from their numbers.
    static Registry reseeded(Registry registry, String seed, long index) {
        Registry after =
                registry.containsNodes(seed)
                        ? withoutDraining(registry)
                        : registry.toBuilder().clearNodes().build();
        return after.equals(registry) ? registry : after.toBuilder().setRevision(index).build();
    }
}
