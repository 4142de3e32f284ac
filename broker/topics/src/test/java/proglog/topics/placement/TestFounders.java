package proglog.topics.placement;

import proglog.consensus.ClusterNode;
import proglog.topics.v1.PartitionEntry;

/// Founds a partition on the nodes that a test has chosen, without a [Placement].
public final class TestFounders {

    private TestFounders() {}

    public static void add(PartitionEntry.Builder partition, ClusterNode node) {
        Founding.addFounder(partition, node);
    }
}
