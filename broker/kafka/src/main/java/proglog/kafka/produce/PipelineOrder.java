package proglog.kafka.produce;

import java.util.Optional;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.jspecify.annotations.Nullable;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.SentBatches;
import proglog.topics.partition.FirstBatches;
import proglog.topics.partition.Stamp;

/// Applies [FirstBatches] to the batches on one connection, which can fail before they reach their
/// partition: when this node does not lead yet, for example. Not thread-safe.
final class PipelineOrder {

    private final FirstBatches<Key> first = new FirstBatches<>();

    private record Key(RequestedTopic topic, int partition, long producer) {}

    /// The place of one batch in the order.
    final class Place {

        private final Optional<Stamp> stamp;
        private final int records;
        private final Key key;

        private Place(RequestedTopic topic, int partition, Optional<Stamp> stamp, int records) {
            this.stamp = stamp;
            this.records = records;
            this.key = new Key(topic, partition, stamp.map(Stamp::producer).orElse(-1L));
        }

        /// Rejects the batch if it could be stored before an earlier batch that will be retried. A
        /// partition that knows the producer would find a gap instead. librdkafka then takes a new
        /// epoch, and writes a batch again whose response was lost.
        void requireTurn() {
            if (stamp.isPresent() && first.mayOvertake(key, stamp.get(), false)) {
                throw Errors.NOT_ENOUGH_REPLICAS.exception(
                        "an earlier batch of the producer has failed; retry the batches in order");
            }
        }

        /// Notes that the partition has the batch, and keeps later ones behind it.
        void began() {
            first.remove(key);
        }

        /// Notes `error`. Kafka's Java client splits a batch of several records that is too large,
        /// and sends the parts again.
        void failed(Errors error) {
            boolean isSplit = error == Errors.MESSAGE_TOO_LARGE && records > 1;
            if (error.exception() instanceof RetriableException || isSplit) {
                stamp.ifPresent(batch -> first.failed(key, batch));
            }
        }
    }

    /// The place of what a producer has `sent`, which may be invalid.
    Place of(RequestedTopic topic, int partition, @Nullable BaseRecords sent) {
        Optional<DefaultRecordBatch> batch = SentBatches.idempotent(sent);
        return new Place(
                topic,
                partition,
                batch.map(one ->
                        new Stamp(one.producerId(), one.producerEpoch(), one.baseSequence(), 0)),
                batch.map(DefaultRecordBatch::countOrNull).orElse(0));
    }
}
