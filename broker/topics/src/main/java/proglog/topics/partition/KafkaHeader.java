package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import proglog.Bytes;
import proglog.consensus.BatchView;
import proglog.topics.v1.ProducerEpoch;

/// The header of a [KafkaBatch], which begins at the position 0 of `batch`. This module reads it
/// without Kafka's library, of which a program that embeds a node has another version, or none.
///
/// ```text
///    0 base offset    17 CRC-32C of the rest   35 greatest timestamp   57 number of records
///    8 length         21 attributes            43 producer             61 the records
///   12 leader epoch   23 last offset delta     51 producer's epoch
///   16 magic: 2       27 base timestamp        53 sequence
/// ```
///
/// A fetch sets the base offset. So a stored batch has 0 in its first half, by which it differs
/// from an envelope, and its [#holder] in the second.
public record KafkaHeader(ByteBuffer batch) {

    static final int BYTES = 61;
    static final long NO_TIMESTAMP = -1;

    private static final int HOLDER = 4;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int BASE_TIMESTAMP = 27;
    private static final int GREATEST_TIMESTAMP = 35;
    private static final int PRODUCER = 43;
    private static final int EPOCH = 51;
    private static final int SEQUENCE = 53;
    private static final int COUNT = 57;
    private static final int CODEC_BITS = 7;
    private static final int APPEND_TIME_BIT = 8;
    private static final int TRANSACTIONAL_BIT = 16;

    /// The header of `value`, if that is a Kafka batch and not an envelope.
    public static Optional<KafkaHeader> in(Bytes value) {
        return value.length() > BYTES && value.byteAt(0) == 0
                ? Optional.of(new KafkaHeader(value.asByteBuffer()))
                : Optional.empty();
    }

    /// The `Holder.key` of the principal that has sent it; 0 if an earlier version has stored it.
    int holder() {
        return batch.getInt(HOLDER);
    }

    void setHolder(int key) {
        batch.putInt(HOLDER, key);
    }

    public int count() {
        return batch.getInt(COUNT);
    }

    int codec() {
        return batch.getShort(ATTRIBUTES) & CODEC_BITS;
    }

    boolean isTransactional() {
        return (batch.getShort(ATTRIBUTES) & TRANSACTIONAL_BIT) != 0;
    }

    /// The batch's producer, if the batch is part of a transaction.
    Optional<ProducerEpoch> transactionalProducer() {
        return isTransactional()
                ? Optional.of(
                        ProducerEpoch.newBuilder()
                                .setId(batch.getLong(PRODUCER))
                                .setEpoch(batch.getShort(EPOCH))
                                .build())
                : Optional.empty();
    }

    private int producersBits() {
        return batch.getShort(ATTRIBUTES) & (CODEC_BITS | TRANSACTIONAL_BIT);
    }

    long baseTimestamp() {
        return batch.getLong(BASE_TIMESTAMP);
    }

    Stamp stamp() {
        return new Stamp(
                batch.getLong(PRODUCER),
                batch.getShort(EPOCH),
                batch.getInt(SEQUENCE),
                batch.getLong(GREATEST_TIMESTAMP));
    }

    /// Sets the base offset to 0 and the greatest timestamp to `latest`, and clears the attributes
    /// that only a broker may set. That changes nothing for most producers.
    void normalize(long latest) {
        batch.putLong(0, 0);
        if (batch.getLong(GREATEST_TIMESTAMP) != latest
                || batch.getShort(ATTRIBUTES) != producersBits()) {
            rewrite(producersBits(), latest);
        }
    }

    /// Whether all records have the [#greatestTimestamp], whatever their own timestamps are.
    boolean hasAppendTime() {
        return (batch.getShort(ATTRIBUTES) & APPEND_TIME_BIT) != 0;
    }

    long greatestTimestamp() {
        return batch.getLong(GREATEST_TIMESTAMP);
    }

    void setAppendTime(long millis) {
        rewrite(producersBits() | APPEND_TIME_BIT, millis);
    }

    /// If the batch in `packed` [#hasAppendTime], sets that to the time of the command, which our
    /// own clients see. The batch has not been proposed yet, so nobody else reads its bytes.
    static BatchView withAppendTime(BatchView packed) {
        ByteBuffer shared = packed.first().shareWith(ByteBuffer::wrap);
        KafkaHeader header = new KafkaHeader(shared.slice());
        if (header.hasAppendTime() && header.greatestTimestamp() != packed.timeMillis()) {
            header.setAppendTime(packed.timeMillis());
        }
        return packed;
    }

    private void rewrite(int attributes, long latest) {
        batch.putLong(GREATEST_TIMESTAMP, latest).putShort(ATTRIBUTES, (short) attributes);
        CRC32C checksum = new CRC32C();
        checksum.update(batch.duplicate().position(ATTRIBUTES));
        batch.putInt(CRC, (int) checksum.getValue());
    }
}
