package proglog.topics;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.JRaftGroups;
import proglog.consensus.jraft.Relocation;
import proglog.grpc.RejectedException;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Message;
import proglog.storage.cli.NestedRecord;
import proglog.topics.access.RuleLines;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.partition.CompactedBlock;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.KafkaHeader;
import proglog.topics.partition.MarkerRecord;
import proglog.topics.partition.StoredBatch;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.ReplicaFiles;
import proglog.topics.replicas.SharedFiles;
import proglog.topics.v1.Change;
import proglog.topics.v1.Registry;
import proglog.topics.v1.Reseed;

/// The partitions in the data directory of a node that is not running. Immutable.
///
/// @param node the configuration of its default log
public record StoppedTopics(ConsensusConfig node) {

    /// The configuration of the replica of the partition `id`, with its directory.
    public ConsensusConfig replica(long id) {
        return ReplicaContext.config(node, id);
    }

    /// The configurations of all replicas that the node has.
    public List<ConsensusConfig> replicas() throws IOException {
        return ReplicaFiles.ids(node.directory()).stream()
                .filter(id -> ReplicaFiles.of(node.directory(), id).hasLog())
                .sorted()
                .map(this::replica)
                .toList();
    }

    /// The commands with which a new cluster begins after a restore: it has the partitions `ids`,
    /// with their files on this node, and no others.
    public List<Bytes> afterRestore(Set<Long> ids) {
        return List.of(command(Reseed.newBuilder().setKeepsOnly(true).addAllIds(ids)));
    }

    /// The first commands after a recovery: every partition continues from its files on this node,
    /// once it has some. None for a cluster that never had a partition.
    public List<Bytes> afterRecovery() {
        return Files.isDirectory(ReplicaFiles.root(node.directory()))
                ? List.of(command(Reseed.newBuilder()))
                : List.of();
    }

    /// Sets aside the files that may be those of another partition with the same id, and returns a
    /// warning for each directory. A recovery drops the tickets that tell such files apart, so this
    /// comes first. Leaves the directory of another node as it is.
    public List<String> setSharedFilesAside() throws IOException {
        return ReplicaFiles.ids(node.directory()).isEmpty()
                        || !DirectoryOwner.read(node.directory())
                                .nodeName()
                                .equals(node.self().name())
                ? List.of()
                : SharedFiles.setAside(node.directory(), StoppedState.catalogue(node));
    }

    /// Lines that list the users and rules in the node's files; none if it has neither.
    public List<String> access() throws IOException {
        Registry all = StoppedState.catalogue(node).getRegistry();
        return Stream.concat(
                        all.getUsersMap().keySet().stream().sorted().map("user "::concat),
                        RuleLines.show(all.getRulesList()).stream()
                                .map(line -> "rule " + RuleLines.text(line))
                                .sorted())
                .toList();
    }

    private Bytes command(Reseed.Builder seed) {
        return Catalogue.command(
                Change.newBuilder().setReseed(seed.setNode(node.self().name())).build());
    }

    /// Moves the partitions of a stopped cluster whose `nodes` all have new addresses, as
    /// [Relocation#move] does its default log.
    public static void move(List<ConsensusConfig> nodes) throws IOException {
        Set<Long> ids = new TreeSet<>();
        for (ConsensusConfig node : nodes) {
            ids.addAll(ReplicaFiles.ids(node.directory()));
        }
        List<Callable<Long>> moves = new ArrayList<>();
        for (long id : ids) {
            List<ConsensusConfig> replicas =
                    nodes.stream()
                            .filter(node -> ReplicaFiles.of(node.directory(), id).hasAnyLog())
                            .map(node -> ReplicaContext.config(node, id))
                            .toList();
            moves.add(() -> {
                Relocation.move(replicas);
                return id;
            });
        }
        var _ = FanOut.onFiles(moves);
    }

    /// Passes on the records of the Kafka batch or the compacted block in `stored`, which is from
    /// the files of any log.
    public static void unpack(LogRecord stored, Consumer<NestedRecord> records) {
        try {
            CompactedBlock.decode(stored.value()).stream()
                    .filter(survivor -> !MarkerRecord.is(survivor.record()))
                    .forEach(survivor ->
                            records.accept(
                                    nested(survivor.record().offset(), survivor.record().value())));
        } catch (IOException | IllegalArgumentException _) {
            unpackEntry(stored, records);
        }
    }

    private static NestedRecord nested(long offset, Bytes envelope) {
        Message message = Message.ofEnvelope(envelope);
        return new NestedRecord(
                offset, message.key().orElse(Bytes.NULL), message.value(), message.headers());
    }

    private static void unpackEntry(LogRecord stored, Consumer<NestedRecord> records) {
        JRaftGroups.entry(stored)
                .flatMap(StoredBatch::of)
                .filter(batch ->
                        batch.asSent()
                                .flatMap(KafkaHeader::in)
                                .filter(header -> header.count() == batch.offsets().size())
                                .isPresent())
                .ifPresent(batch -> unpack(batch, records));
    }

    private static void unpack(StoredBatch batch, Consumer<NestedRecord> records) {
        try {
            var _ =
                    batch.forEach(
                            batch.offsets(),
                            item -> {
                                records.accept(nested(item.offset(), item.envelope().get()));
                                return true;
                            });
        } catch (RejectedException failure) {
            throw KafkaBatch.unreadable(failure);
        }
    }
}
