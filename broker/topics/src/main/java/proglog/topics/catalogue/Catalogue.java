package proglog.topics.catalogue;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Registry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.Reseed;

/// The cluster's metadata, as far as this node has applied the default log or has heard from
/// another node that has applied more: the partitions, and a *registry* of nodes, users and rules.
/// Thread-safe; only one thread applies commands.
///
/// Partitions and registry each have their own kind of command and their own snapshot section.
/// Those stop an older node, which would otherwise lose that part. Each later format has a kind
/// too, which stops the nodes that would apply its changes differently.
public final class Catalogue {

    private final Runnable onChange;
    // Both fields are written under this object's lock. Only the first field is replicated state;
    // the second is never older than the first.
    private volatile CatalogueState applied = CatalogueState.getDefaultInstance();
    private volatile CatalogueState state = CatalogueState.getDefaultInstance();
    private volatile SharedIds shared = SharedIds.of(state); // written before the state

    /// @param onChange must not block
    public Catalogue(Runnable onChange) {
        this.onChange = onChange;
    }

    public CatalogueState state() {
        return state;
    }

    /// The shared ids of a state that is no older than any that [#state] has returned.
    public SharedIds sharedIds() {
        return shared;
    }

    public AgeClock ageClock() {
        return AgeClock.of(state);
    }

    /// Whether the node with this `report` knows of a later change of topics or of the registry.
    public boolean isBehind(NodeReport report) {
        CatalogueState own = state;
        return report.getPlacement() > own.getPlacement()
                || report.getRegistryRevision() > own.getRegistry().getRevision();
    }

    /// Whether a partition was ever created.
    public boolean isInUse() {
        return state.getPlacement() != 0;
    }

    public Optional<PartitionEntry> find(String name) {
        return Optional.ofNullable(state.getPartitionsMap().get(name));
    }

    /// The present state of `partition`; empty if it is deleted.
    public Optional<PartitionEntry> current(PartitionEntry partition) {
        return find(partition.getName()).filter(now -> now.getId() == partition.getId());
    }

    public static Bytes command(Change change) {
        return CommandKind.command(kind(change), change.toByteArray());
    }

    private static byte kind(Change change) {
        if (change.getFormat() >= ClusterFormat.MARKER_OFFSETS) {
            return CommandKind.MARKER_OFFSETS;
        }
        if (change.getFormat() >= ClusterFormat.ALLOCATED_IDS) {
            return CommandKind.ALLOCATED_IDS;
        }
        if (change.getFormat() >= ClusterFormat.DENIALS) {
            return CommandKind.DENIALS;
        }
        return change.hasRegistry() ? CommandKind.REGISTRY : CommandKind.CATALOGUE;
    }

    /// The catalogue after `change`, which is the entry at `index`.
    static CatalogueState after(CatalogueState before, Change change, long index) {
        CatalogueState.Builder after = before.toBuilder();
        if (change.hasStopsClockMillis()) {
            AgeClock stopped = AgeClock.of(before).stopped(change.getStopsClockMillis());
            after.getRegistryBuilder().setAgeClock(stopped.state()).setRevision(index);
            return after.setFormat(Math.max(before.getFormat(), change.getFormat())).build();
        }
        if (change.hasRegistry()) {
            return after.setRegistry(
                            RegistryChanges.after(
                                    before.getRegistry(), change.getRegistry(), index))
                    .setFormat(
                            Math.max(
                                    before.getFormat(),
                                    Math.max(ClusterFormat.REGISTRY, change.getFormat())))
                    .build();
        }
        if (change.hasReseed()) {
            before.getPartitionsMap()
                    .values()
                    .forEach(partition -> reseed(after, partition, change.getReseed(), index));
            if (before.hasRegistry()) {
                after.setRegistry(
                        NodeEntries.reseeded(
                                before.getRegistry(), change.getReseed().getNode(), index));
            }
            return after.clearLastId().build();
        }
        List<PartitionEntry> partitions = new ArrayList<>(change.getPutList());
        partitions.addAll(change.getDeleteList());
        if (partitions.stream()
                        .anyMatch(partition ->
                                revision(before, partition.getName()) != partition.getRevision())
                || (change.hasPlacement() && change.getPlacement() != before.getPlacement())) {
            return before;
        }
        after.setFormat(Math.max(before.getFormat(), change.getFormat()));
        boolean allocates = after.getFormat() >= ClusterFormat.ALLOCATED_IDS;
        if (change.hasPlacement()) {
            after.setPlacement(index);
        }
        if (allocates) {
            after.addAllOnceSharedIds(newlyUnshared(before, change.getDeleteList()));
        } else if (change.hasPlacement()) {
            after.setOrigin(PartitionIds.origin(partitions.getFirst().getId()));
        }
        for (PartitionEntry partition : change.getPutList()) {
            PartitionEntry.Builder stored = partition.toBuilder().setRevision(index);
            if (allocates && partition.getRevision() == 0) {
                stored.setId(PartitionIds.allocate(after, partition.getId()));
            }
            after.putPartitions(partition.getName(), stored.build());
            after.setFormat(Math.max(after.getFormat(), new TopicSettings(partition).format()));
        }
        change.getDeleteList().forEach(partition -> after.removePartitions(partition.getName()));
        return after.build();
    }

    // A node that is down during the deletion must still learn that it may not delete the files.
    private static List<Long> newlyUnshared(CatalogueState before, List<PartitionEntry> deleted) {
        if (deleted.isEmpty()) {
            return List.of();
        }
        SharedIds shared = SharedIds.of(before);
        return deleted.stream()
                .map(PartitionEntry::getId)
                .filter(id -> shared.isShared(id) && !shared.former().contains(id))
                .distinct()
                .toList();
    }

    /// The revision of the partition `name`; 0 if there is no such partition.
    public static long revision(CatalogueState all, String name) {
        return all.getPartitionsOrDefault(name, PartitionEntry.getDefaultInstance()).getRevision();
    }

    private static void reseed(
            CatalogueState.Builder all, PartitionEntry partition, Reseed seed, long index) {
        if (seed.getKeepsOnly() && !seed.getIdsList().contains(partition.getId())) {
            all.removePartitions(partition.getName());
        } else {
            all.putPartitions(
                    partition.getName(),
                    seeded(partition, seed.getNode()).toBuilder().setRevision(index).build());
        }
    }

    /// `partition` in a new generation that starts from its files on `node`.
    public static PartitionEntry seeded(PartitionEntry partition, String node) {
        return partition.toBuilder()
                .setGeneration(partition.getGeneration() + 1)
                .clearFounders()
                .clearFirstLeader()
                .clearReplicas()
                .addReplicas(
                        ReplicaEntry.newBuilder()
                                .setNode(node)
                                .setPhase(ReplicaEntry.Phase.PHASE_SEED))
                .build();
    }

    private synchronized void change(CatalogueState next) {
        if (state.equals(applied) || version(next) >= version(state)) {
            show(next);
        }
        applied = next;
        onChange.run();
    }

    /// Adopts `other`, which some node has applied, if it is newer than what this node knows.
    public synchronized void learn(CatalogueState other) {
        if (version(other) > version(state)) {
            show(other);
            onChange.run();
        }
    }

    // Only a creation or a deletion changes which ids are shared.
    private void show(CatalogueState next) {
        if (next.getPlacement() != state.getPlacement()
                || next.getPartitionsCount() != state.getPartitionsCount()) {
            shared = SharedIds.of(next);
        }
        state = next;
    }

    // The index of the last change. A deletion leaves no revision, but it moves the placement.
    private static long version(CatalogueState all) {
        return all.getPartitionsMap().values().stream()
                .mapToLong(PartitionEntry::getRevision)
                .reduce(Math.max(all.getPlacement(), all.getRegistry().getRevision()), Math::max);
    }

    /// Clears the catalogue before the default log is replayed from its beginning.
    synchronized void clear() {
        applied = CatalogueState.getDefaultInstance();
        show(applied);
    }

    void apply(long index, ByteBuffer command) {
        change(after(applied, decode(command), index));
    }

    /// The sections of a snapshot, by kind.
    SortedMap<Byte, byte[]> snapshot() {
        CatalogueState all = applied;
        return new TreeMap<>(
                Map.of(
                        CommandKind.CATALOGUE,
                        all.toBuilder().clearRegistry().build().toByteArray(),
                        CommandKind.REGISTRY,
                        all.getRegistry().toByteArray(),
                        CommandKind.DENIALS,
                        new byte[all.getFormat() >= ClusterFormat.DENIALS ? 1 : 0],
                        CommandKind.ALLOCATED_IDS,
                        new byte[all.getFormat() >= ClusterFormat.ALLOCATED_IDS ? 1 : 0],
                        CommandKind.MARKER_OFFSETS,
                        new byte[all.getFormat() >= ClusterFormat.MARKER_OFFSETS ? 1 : 0]));
    }

    void restore(Map<Byte, byte[]> sections) throws IOException {
        CatalogueState.Builder all =
                CatalogueState.newBuilder()
                        .mergeFrom(sections.getOrDefault(CommandKind.CATALOGUE, new byte[0]));
        byte[] registry = sections.getOrDefault(CommandKind.REGISTRY, new byte[0]);
        if (registry.length > 0) {
            all.setRegistry(Registry.parseFrom(registry));
        }
        change(all.build());
    }

    /// Whether `change` stores or deletes partitions.
    public static boolean isAboutPartitions(Change change) {
        return change.getPutCount() + change.getDeleteCount() > 0;
    }

    private static Change decode(ByteBuffer command) {
        try {
            Change change = Change.parseFrom(command);
            if (!isAboutPartitions(change)
                    && !change.hasReseed()
                    && !change.hasRegistry()
                    && !change.hasStopsClockMillis()) {
                throw new CorruptLogException("a change of the catalogue is of a later version");
            }
            return change;
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptLogException("a change of the catalogue cannot be read", malformed);
        }
    }
}
