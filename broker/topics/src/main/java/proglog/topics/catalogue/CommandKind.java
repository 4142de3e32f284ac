package proglog.topics.catalogue;

import java.nio.ByteBuffer;
import proglog.Bytes;

/// The first bytes of all commands, and of the sections of snapshots. A number is never used again.
///
/// | byte | in | command | section |
/// |---|---|---|---|
/// | 1 | chapter 8 | a batch of values | the log's own state, without positions |
/// | 2 | chapter 8 | a consumer's position | the log's own state |
/// | 3 | the default log | a change of the [Catalogue] | the catalogue |
/// | 4 | a partition | | producers and times, in `ReplicaState` |
/// | 5 | chapter 8 | a packed batch, which here is a `KafkaBatch` | |
/// | 6 | `kafka:groups` | a change of a group | the `GroupStore` |
/// | 7 | a partition | a `TrimCommand` | the greatest offset |
/// | 8 | the default log | a change of the catalogue's registry | the registry |
/// | 9 | a partition | a transaction's marker without an offset | the `PartitionTransactions` |
/// | 10 | `kafka:groups` | a change of a transactional id | all transactional ids |
/// | 11 | `kafka:groups` | a change of members in the protocol of KIP-848 | the `Rosters` |
/// | 12 | the default log | as 8, and begins [ClusterFormat#DENIALS] | marks that format |
/// | 13 | a partition | an `Eviction` of idempotent producers | |
/// | 14 | the default log | as 3 or 8, and begins [ClusterFormat#ALLOCATED_IDS] | marks that format |
/// | 15 | the default log | as 8, and begins [ClusterFormat#MARKER_OFFSETS] | marks that format |
public final class CommandKind {

    static final byte CATALOGUE = 3;
    public static final byte PARTITION = 4;
    public static final byte GROUPS = 6;
    public static final byte TRIM = 7;
    static final byte REGISTRY = 8;
    public static final byte MARKER = 9;
    public static final byte TRANSACTIONS = 10;
    public static final byte ROSTERS = 11;
    static final byte DENIALS = 12;
    public static final byte EVICTION = 13;
    static final byte ALLOCATED_IDS = 14;
    static final byte MARKER_OFFSETS = 15;

    private CommandKind() {}

    public static Bytes command(byte kind, byte[] content) {
        return Bytes.wrap(ByteBuffer.allocate(1 + content.length).put(kind).put(content).array());
    }

    public static ByteBuffer content(Bytes command) {
        return command.slice(1, command.length() - 1).asByteBuffer();
    }
}
