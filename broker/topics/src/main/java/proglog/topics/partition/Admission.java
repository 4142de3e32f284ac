package proglog.topics.partition;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.BatchView;
import proglog.consensus.Consensus;
import proglog.consensus.LogExtension;
import proglog.consensus.PositionCommand;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.groups.GroupStore;
import proglog.topics.transactions.Markers;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

/// The checks that a partition's leader makes before it proposes a command. Thread-safe.
record Admission(
        Supplier<Consensus<?>> engine,
        DiskAdmission disk,
        Sequences sequences,
        PartitionTransactions transactions,
        Markers markers,
        ProposedEnd end) {

    /// As [LogExtension#admit]. What frees the disk or ends a transaction needs no room.
    ///
    /// @param reachedMillis later times expire no producer
    CompletableFuture<OffsetRange> admit(
            long term,
            Bytes command,
            long reachedMillis,
            Function<Bytes, CompletableFuture<OffsetRange>> propose) {
        if (GroupStore.onlyDeletes(command) || PositionCommand.deletes(command)) {
            return propose.apply(command);
        }
        Optional<BatchView> batch = BatchView.of(command);
        Optional<Marker> marker = batch.flatMap(one -> MarkerRecord.in(one.first()));
        if (marker.isPresent()) {
            return markers.admitEnd(
                    marker.get(), () -> end.propose(term, 1, () -> propose.apply(command)));
        }
        return disk.admitToPartition(
                command.length(),
                () -> engine.get().nodes(),
                () ->
                        batch.isPresent()
                                ? admitBatch(term, packed(batch.get()), reachedMillis, propose)
                                : propose.apply(command));
    }

    // Kafka's port packs its batches. One that was retried or forwarded comes as a single value.
    private static BatchView packed(BatchView batch) {
        return KafkaHeader.in(batch.first())
                .map(header -> batch.isPacked() ? batch : batch.pack(header.count()))
                .map(KafkaHeader::withAppendTime)
                .orElse(batch);
    }

    private CompletableFuture<OffsetRange> admitBatch(
            long term,
            BatchView batch,
            long reachedMillis,
            Function<Bytes, CompletableFuture<OffsetRange>> propose) {
        transactionalProducer(batch).ifPresent(this::requireTransaction);
        Supplier<CompletableFuture<OffsetRange>> counted =
                () -> end.propose(term, batch.count(), () -> propose.apply(batch.command()));
        return switch (BatchHeader.Codec.read(batch.first())) {
            case Stamp stamp when stamp.producer() >= 0 -> {
                requireFirstAfterMarker(stamp);
                long millis = Math.min(batch.timeMillis(), reachedMillis);
                yield sequences.propose(term, stamp, batch.count(), millis, counted);
            }
            case BatchHeader.ExpectedEnd expected -> {
                end.require(term, expected.offset(), engine.get().commands().orElseThrow());
                yield counted.get();
            }
            case Stamp _, BatchHeader.None _ -> counted.get();
        };
    }

    // As in Kafka, only an unknown producer may begin anywhere, and a marker makes it known.
    private void requireFirstAfterMarker(Stamp stamp) {
        if (stamp.sequence() != 0
                && transactions.hasEndedAny(stamp.producer())
                && sequences.hasNeverHad(stamp.producer())) {
            throw ProducerRejection.GAP.exception();
        }
    }

    static Optional<ProducerEpoch> transactionalProducer(BatchView batch) {
        return KafkaHeader.in(batch.first()).flatMap(KafkaHeader::transactionalProducer);
    }

    // A batch that passes may still come after the end of its transaction, and is then aborted.
    private void requireTransaction(ProducerEpoch producer) {
        if (!markers.admit(producer)) {
            throw ProducerRejection.NO_TRANSACTION.exception();
        }
        if (transactions.ranges() >= PartitionTransactions.MAX_RANGES) {
            throw ProducerRejection.TOO_MANY_ABORTS.exception();
        }
    }
}
