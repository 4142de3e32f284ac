package proglog.named;

import java.io.IOException;
import java.util.stream.IntStream;
import proglog.CorruptLogException;
import proglog.named.v1.Change;
import proglog.named.v1.LogState;
import proglog.named.v1.Registry;

/// The formats of stored data. A node reports the newest that it reads, and no leader writes a
/// format before all nodes read it. Format 0 has only envelopes.
final class ClusterFormat {

    /// A [KafkaBatch] is stored as it was sent.
    static final int KAFKA_BATCHES = 1;

    /// A partition has settings, and may be compacted or trimmed.
    static final int SETTINGS = 2;

    /// A leader trims the records that have expired. Nodes of the format before read those trims.
    static final int RETENTION_TRIMS = 3;

    /// The catalogue has a registry of nodes, users and rules.
    static final int REGISTRY = 4;

    /// Partitions and the groups' partition store transactions.
    static final int TRANSACTIONS = 5;

    /// The groups' partition stores groups of the consumer protocol of KIP-848.
    static final int EPOCH_GROUPS = 6;

    /// The registry holds any of Kafka's ACL bindings: also those that deny, or name a host.
    static final int DENIALS = 7;

    /// A partition evicts idempotent producers by a command.
    static final int EVICTIONS = DENIALS;

    /// The registry holds the settings of groups.
    static final int GROUP_SETTINGS = DENIALS;

    /// A group of KIP-848 may have members of the classic protocol.
    static final int MIXED_GROUPS = DENIALS;

    /// A node of this format takes part in a backup of one moment. Nothing new is stored for that.
    static final int MOMENTS = DENIALS;

    /// The catalogue allocates the ids of partitions.
    static final int ALLOCATED_IDS = 8;

    /// A rule's host may be a network. A node of the format before ignores such a rule.
    static final int NETWORKS = ALLOCATED_IDS;

    /// An eviction of idempotent producers names its principal, and a saved position may name its
    /// holder.
    static final int SHARES = ALLOCATED_IDS;

    /// The registry holds the [AgeClock].
    static final int AGE_CLOCK = ALLOCATED_IDS;

    /// A new partition names its first leader. A node of the format before would stand for term 1.
    static final int BIRTHS = ALLOCATED_IDS;

    /// The newest format that this node reads.
    static final int OWN = ALLOCATED_IDS;

    // What every version says of a command that it does not know. The entry's checksum was right.
    private static final String UNKNOWN_COMMAND = "a command of version ";

    private ClusterFormat() {}

    /// Whether a replica has failed with `problem` because a later version wrote its files.
    static boolean isTooNew(String problem) {
        return problem.contains(UNKNOWN_COMMAND);
    }

    /// Fails if `damage` is no corruption, and a repair would only fetch the same entries again.
    static void requireKnown(CorruptLogException damage) throws IOException {
        if (isTooNew(String.valueOf(damage.getMessage()))) {
            throw new IOException(damage.getMessage(), damage);
        }
    }

    /// The format that all nodes must read before `change` is proposed. The caller that stores a
    /// rule of a later format first raises the catalogue's format, by a change of its own.
    static int of(Change change) {
        Registry put = change.getRegistry().getPut();
        IntStream ofRegistry =
                IntStream.of(
                        change.hasRegistry() ? REGISTRY : 0,
                        put.getGroupsCount() > 0 ? GROUP_SETTINGS : 0,
                        put.hasAgeClock() ? AGE_CLOCK : 0);
        return IntStream.concat(
                        ofRegistry, change.getPutList().stream().mapToInt(ClusterFormat::of))
                .reduce(change.getFormat(), Math::max);
    }

    private static int of(LogState partition) {
        return partition.getRevision() == 0 && Assignments.isBorn(partition)
                ? BIRTHS
                : new TopicSettings(partition).format();
    }
}
