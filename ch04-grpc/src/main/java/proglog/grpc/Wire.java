package proglog.grpc;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import proglog.Batch;
import proglog.Bytes;
import proglog.Consistency;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.ProducerSequence;
import proglog.v1.ConsumeRequest;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;
import proglog.v1.Record;

/// Converts the log's types to protobuf messages, and back.
///
/// Generated classes are used only here and where a method of the service is called or implemented.
final class Wire {

    /// How many values a request may hold. Without a limit, a small request of empty values, two
    /// bytes each, would become millions of objects.
    static final int MAX_VALUES = 100_000;

    private Wire() {}

    /// The batch that a request asks to append.
    static Batch batch(ProduceRequest request) {
        if (request.hasRecord() == (request.getValuesCount() > 0)) {
            throw new IllegalArgumentException(
                    "a request to produce holds either a record or values, this one "
                            + (request.hasRecord() ? "both" : "neither"));
        }
        if (request.getValuesCount() > MAX_VALUES) {
            throw new IllegalArgumentException(
                    "a request to produce holds at most %s values, this one %s"
                            .formatted(MAX_VALUES, request.getValuesCount()));
        }
        var sequence = new ProducerSequence(request.getProducerId(), request.getSequence());
        return request.hasRecord()
                ? new Batch(List.of(bytes(request.getRecord().getValue())), sequence)
                : new Batch(bytes(request.getValuesList()), sequence);
    }

    /// The request that asks to append `batch`.
    static ProduceRequest request(Batch batch) {
        ProduceRequest.Builder request =
                ProduceRequest.newBuilder()
                        .setProducerId(batch.sequence().producer())
                        .setSequence(batch.sequence().sequence());
        if (batch.size() == 1) {
            request.setRecord(
                    Record.newBuilder().setValue(byteString(batch.values().getFirst())).build());
        } else {
            for (Bytes value : batch.values()) {
                request.addValues(byteString(value));
            }
        }
        return request.build();
    }

    static ProduceResponse response(OffsetRange offsets) {
        return ProduceResponse.newBuilder()
                .setOffset(offsets.first())
                .setCount((int) offsets.size())
                .build();
    }

    static OffsetRange offsets(ProduceResponse response, int count) {
        return new OffsetRange(response.getOffset(), response.getOffset() + count);
    }

    static Record record(LogRecord record) {
        return Record.newBuilder()
                .setValue(byteString(record.value()))
                .setOffset(record.offset())
                .setAppendTimeUnixNanos(unixNanos(record.appendedAt()))
                .build();
    }

    static LogRecord record(Record record) {
        return new LogRecord(
                record.getOffset(),
                instant(record.getAppendTimeUnixNanos()),
                bytes(record.getValue()));
    }

    static Consistency consistency(ConsumeRequest request) {
        return switch (request.getFreshnessCase()) {
            case LINEARIZABLE ->
                    request.getLinearizable() ? Consistency.LINEARIZABLE : Consistency.LOCAL;
            case AT_LEAST_OFFSET -> Consistency.atLeast(request.getAtLeastOffset());
            case FRESHNESS_NOT_SET -> Consistency.LOCAL;
        };
    }

    static ConsumeRequest request(long offset, Consistency consistency) {
        ConsumeRequest.Builder request = ConsumeRequest.newBuilder().setOffset(offset);
        switch (consistency) {
            case Consistency.Local() -> {}
            case Consistency.Linearizable() -> request.setLinearizable(true);
            case Consistency.AtLeast(long least) -> request.setAtLeastOffset(least);
        }
        return request.build();
    }

    /// Nanoseconds since 1970. A `long` holds the years 1677 to 2262; a time outside is clamped.
    static long unixNanos(Instant time) {
        long second = TimeUnit.SECONDS.toNanos(1);
        long seconds =
                Math.clamp(
                        time.getEpochSecond(),
                        Long.MIN_VALUE / second,
                        Long.MAX_VALUE / second - 1);
        return seconds * second + time.getNano();
    }

    static Instant instant(long unixNanos) {
        return Instant.EPOCH.plusNanos(unixNanos);
    }

    /// Shares the array of `bytes`, which never changes.
    static ByteString byteString(Bytes bytes) {
        return bytes.shareWith(UnsafeByteOperations::unsafeWrap);
    }

    private static List<Bytes> bytes(List<ByteString> values) {
        List<Bytes> all = new ArrayList<>(values.size());
        for (ByteString value : values) {
            all.add(bytes(value));
        }
        return all;
    }

    /// Shares the array of `value`, which never changes.
    static Bytes bytes(ByteString value) {
        SharedArray array = new SharedArray();
        try {
            UnsafeByteOperations.unsafeWriteTo(value, array);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return array.pieces == 1 ? array.bytes : Bytes.wrap(value.toByteArray());
    }

    /// Gets the array inside of a byte string that consists of one piece, as in parsed messages.
    private static final class SharedArray extends ByteOutput {

        private Bytes bytes = Bytes.EMPTY;
        private int pieces; // 1 if the array can be shared

        @Override
        public void writeLazy(byte[] array, int start, int length) {
            bytes = Bytes.wrap(array, start, length);
            pieces++;
        }

        @Override
        public void write(byte[] array, int start, int length) {
            pieces += 2;
        }

        @Override
        public void write(byte one) {
            pieces += 2;
        }

        @Override
        public void write(ByteBuffer buffer) {
            pieces += 2;
        }

        @Override
        public void writeLazy(ByteBuffer buffer) {
            pieces += 2;
        }
    }
}
