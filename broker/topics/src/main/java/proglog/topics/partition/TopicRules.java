package proglog.topics.partition;

import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import proglog.Batch;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.logs.v1.Envelope;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.catalogue.TopicSettings;

/// What the settings of a topic ask of new records, in a [KafkaBatch] and in envelopes: a limited
/// size, a key if the topic is compacted, and a timestamp. Immutable.
///
/// A rule that is broken throws the exception of a [RejectionReason].
record TopicRules(TopicSettings settings) {

    /// The timestamps that a topic accepts, both inclusive.
    private record Window(long earliest, long latest) {

        Optional<String> fault(long timestamp) {
            if (timestamp == KafkaHeader.NO_TIMESTAMP
                    || (timestamp >= earliest && timestamp <= latest)) {
                return Optional.empty();
            }
            boolean isEarly = timestamp < earliest;
            return Optional.of(
                    "the timestamp %s is further in the %s than message.timestamp.%s.max.ms allows"
                            .formatted(
                                    timestamp,
                                    isEarly ? "past" : "future",
                                    isEarly ? "before" : "after"));
        }
    }

    /// The `envelopes` of our own clients, as the partition stores them.
    Batch apply(Batch envelopes) {
        return new Batch(
                envelopes.values().stream().map(this::apply).toList(), envelopes.sequence());
    }

    private Bytes apply(Bytes envelope) {
        if (envelope.length() > settings.maxMessageBytes()) {
            throw RejectionReason.MESSAGE_TOO_LARGE.exception(
                    "a record has %s bytes, and the topic's max.message.bytes is %s; raise that setting, or split the value"
                            .formatted(envelope.length(), settings.maxMessageBytes()));
        }
        if (settings.compacts() && Message.ofEnvelope(envelope).key().isEmpty()) {
            throw RejectionReason.INVALID_RECORD.exception(
                    "the topic is compacted, so each record needs a key");
        }
        return settings.usesAppendTime() ? withAppendTime(envelope) : envelope;
    }

    private static Bytes withAppendTime(Bytes envelope) {
        try {
            return Bytes.wrap(
                    Envelope.parseFrom(envelope.asByteBuffer()).toBuilder()
                            .clearCondition()
                            .clearTimestampMillis()
                            .setIsAppendTime(true)
                            .build()
                            .toByteArray());
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException("a value is not an envelope", malformed);
        }
    }

    /// Checks the size of a batch in Kafka's format, before anything is decompressed.
    void requireFits(ByteBuffer sent) {
        if (sent.remaining() > settings.maxMessageBytes()) {
            throw RejectionReason.MESSAGE_TOO_LARGE.exception(
                    "a batch has %s bytes, and the topic's max.message.bytes is %s; raise that setting, or lower batch.size"
                            .formatted(sent.remaining(), settings.maxMessageBytes()));
        }
    }

    /// Checks the keys and timestamps of `batch`, and tells `faults` the reason and the index of
    /// each faulty record. It reads the records again only if the header leaves a doubt.
    void check(KafkaBatch batch, ObjIntConsumer<String> faults) {
        KafkaHeader header = new KafkaHeader(batch.bytes());
        boolean lacksKey = !batch.hasOnlyKeyed() && settings.compacts();
        Window window = window(System.currentTimeMillis());
        if (!lacksKey
                && window.earliest() == Long.MIN_VALUE
                && window.fault(header.greatestTimestamp()).isEmpty()) {
            return;
        }
        RejectionReason reason = RejectionReason.INVALID_RECORD;
        String first = "";
        int count = 0;
        try (var records = new KafkaRecordReader(batch.bytes(), KafkaBatch.MAX_WEIGHT)) {
            for (int index = 0; index < header.count(); index++) {
                records.next();
                boolean isKeyless = lacksKey && records.key().isEmpty();
                Optional<String> fault =
                        isKeyless
                                ? Optional.of("the topic is compacted, so each record needs a key")
                                : window.fault(records.timestamp());
                if (fault.isPresent()) {
                    reason = isKeyless ? reason : RejectionReason.INVALID_TIMESTAMP;
                    first = count++ > 0 ? first : index + ": " + fault.get();
                    faults.accept(fault.get(), index);
                }
            }
        }
        if (count > 0) {
            throw reason.exception(
                    "the batch is rejected for %s of its %s records, first for record %s"
                            .formatted(count, header.count(), first));
        }
    }

    private Window window(long now) {
        if (settings.usesAppendTime()) {
            return new Window(Long.MIN_VALUE, Long.MAX_VALUE);
        }
        long before = settings.number("message.timestamp.before.max.ms");
        long after = settings.number("message.timestamp.after.max.ms");
        return new Window(
                before == Long.MAX_VALUE ? Long.MIN_VALUE : now - before,
                now + Math.min(after, Long.MAX_VALUE - now));
    }

    /// Gives the records of `batch` the time of their append, if the topic asks for that.
    void stamp(KafkaBatch batch) {
        if (settings.usesAppendTime()) {
            batch.useAppendTime(System.currentTimeMillis());
        }
    }
}
