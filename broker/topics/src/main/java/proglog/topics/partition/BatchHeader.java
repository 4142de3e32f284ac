package proglog.topics.partition;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import proglog.Bytes;

/// What the leader must check before it proposes a batch. It is stored in the field `condition` of
/// the batch's first envelope, so it goes wherever the batch is forwarded. Only a node writes it. A
/// [KafkaBatch] has its stamp in its own header.
///
/// ```text
///   ExpectedEnd: | 0x0A | 16 | offset: 8 | request id: 8 |
///   Stamp:       | 0x0A | 22 | producer: 8 | epoch: 2 | sequence: 4 | greatest timestamp: 8 |
/// ```
public sealed interface BatchHeader permits BatchHeader.None, BatchHeader.ExpectedEnd, Stamp {

    /// There is nothing to check.
    record None() implements BatchHeader {}

    /// No record may have `offset` or a later one. A retry finds its records by `requestId`.
    record ExpectedEnd(long offset, long requestId) implements BatchHeader {}

    /// The bytes of headers.
    final class Codec {

        private static final byte TAG = 0x0A; // field 1, with a length
        private static final int START_BYTES = 2;
        private static final byte END_BYTES = 16;
        private static final byte STAMP_BYTES = 22;

        private Codec() {}

        /// The header of the batch whose first value is `first`.
        public static BatchHeader read(Bytes first) {
            return KafkaHeader.in(first)
                    .<BatchHeader>map(KafkaHeader::stamp)
                    .orElseGet(() -> ofEnvelope(first));
        }

        private static BatchHeader ofEnvelope(Bytes first) {
            ByteBuffer in = first.asByteBuffer();
            int length = in.remaining() >= START_BYTES && in.get() == TAG ? in.get() : 0;
            return switch (length <= in.remaining() ? length : 0) {
                case END_BYTES -> new ExpectedEnd(in.getLong(), in.getLong());
                case STAMP_BYTES ->
                        new Stamp(in.getLong(), in.getShort(), in.getInt(), in.getLong());
                default -> new None();
            };
        }

        /// `envelope`, which has no header, with `header`.
        static Bytes prepend(BatchHeader header, Bytes envelope) {
            ByteBuffer out = ByteBuffer.allocate(START_BYTES + STAMP_BYTES + envelope.length());
            switch (header) {
                case None _ -> {}
                case ExpectedEnd(long offset, long id) ->
                        out.put(TAG).put(END_BYTES).putLong(offset).putLong(id);
                case Stamp(long producer, short epoch, int sequence, long latest) ->
                        out.put(TAG)
                                .put(STAMP_BYTES)
                                .putLong(producer)
                                .putShort(epoch)
                                .putInt(sequence)
                                .putLong(latest);
            }
            return Bytes.wrap(out.put(envelope.asByteBuffer()).array(), 0, out.position());
        }

        /// `envelope`, which is well-formed, without a header.
        public static Bytes strip(Bytes envelope) {
            Bytes rest = envelope;
            while (!rest.isEmpty() && rest.byteAt(0) == TAG) {
                CodedInputStream in = rest.shareWith(CodedInputStream::newInstance);
                try {
                    in.skipField(in.readTag());
                } catch (IOException malformed) {
                    throw new IllegalArgumentException("a value is not an envelope", malformed);
                }
                rest = rest.slice(in.getTotalBytesRead(), rest.length() - in.getTotalBytesRead());
            }
            return rest;
        }
    }
}
