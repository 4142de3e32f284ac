package proglog.topics.catalogue;

import java.io.IOException;
import proglog.CorruptLogException;

/// The formats of stored data. A node reports the newest that it reads, and no leader writes a
/// format before all nodes read it. Of the formats before [#OLDEST], only those have a name that
/// the [Catalogue] needs to replay its entries.
public final class ClusterFormat {

    /// A partition has settings, and may be compacted or trimmed.
    static final int SETTINGS = 2;

    /// The catalogue has a registry of nodes, users and rules.
    static final int REGISTRY = 4;

    /// The registry holds any of Kafka's ACL bindings: also those that deny, or name a host.
    static final int DENIALS = 7;

    /// The catalogue allocates the id of a new partition, which names its first leader.
    public static final int ALLOCATED_IDS = 8;

    /// The marker that ends a transaction takes an offset. A cluster begins to use this format with
    /// the first such marker.
    public static final int MARKER_OFFSETS = 9;

    /// The oldest format of a node beside which this node runs. The cluster stores it before a
    /// partition opens, so nothing up to it needs the `FormatGate`.
    public static final int OLDEST = ALLOCATED_IDS;

    /// The newest format that this node reads.
    public static final int OWN = MARKER_OFFSETS;

    // What every version says of a command that it does not know. The entry's checksum was right.
    private static final String UNKNOWN_COMMAND = "a command of version ";

    private ClusterFormat() {}

    /// Whether a replica has failed with `problem` because a later version wrote its files.
    public static boolean isTooNew(String problem) {
        return problem.contains(UNKNOWN_COMMAND);
    }

    /// Fails if `damage` is no corruption, and a repair would only fetch the same entries again.
    public static void requireKnown(CorruptLogException damage) throws IOException {
        if (isTooNew(String.valueOf(damage.getMessage()))) {
            throw new IOException(damage.getMessage(), damage);
        }
    }
}
