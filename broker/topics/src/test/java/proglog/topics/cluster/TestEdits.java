package proglog.topics.cluster;

import proglog.topics.v1.Claim;

/// The edits that only [CatalogueEditor] makes in a node, for a test that stands in for it.
public final class TestEdits {

    private TestEdits() {}

    public static PartitionEdit storing(Claim claim) {
        return PartitionEdit.of(claim);
    }
}
