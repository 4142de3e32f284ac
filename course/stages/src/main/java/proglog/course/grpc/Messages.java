package proglog.course.grpc;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.course.seeds.Draws;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;
import proglog.v1.Record;

/// Builds and draws the messages of the checks, and prints them for a story.
final class Messages {

    private static final List<Long> LABELS = List.of(0L, 1L, 7L, -1L, 1L << 32, Long.MIN_VALUE);
    private static final int VALUES_SHOWN = 4;
    private static final int BYTES_SHOWN = 12;

    private Messages() {}

    static List<ByteString> values(String... texts) {
        return Stream.of(texts).map(ByteString::copyFromUtf8).toList();
    }

    static ProduceRequest produceRecord(String value) {
        Record.Builder record = Record.newBuilder().setValue(ByteString.copyFromUtf8(value));
        return ProduceRequest.newBuilder().setRecord(record).build();
    }

    static ProduceRequest produceValues(String... texts) {
        return ProduceRequest.newBuilder().addAllValues(values(texts)).build();
    }

    static ProduceResponse produced(long offset, int count) {
        return ProduceResponse.newBuilder().setOffset(offset).setCount(count).build();
    }

    static ConsumeRequest consume(long offset, int batchBytes) {
        return ConsumeRequest.newBuilder().setOffset(offset).setMaxBatchBytes(batchBytes).build();
    }

    static ConsumeResponse consumed(long offset, ByteString value) {
        Record.Builder record = Record.newBuilder().setOffset(offset).setValue(value);
        return ConsumeResponse.newBuilder().setRecord(record).build();
    }

    /// @param count numbers the values of a run, so that the plainest ones differ
    static ByteString anyValue(Draws draws, IntSupplier count) {
        String plain = Character.toString('a' + count.getAsInt() % 26);
        return switch (draws.between(0, 3)) {
            case 1 -> ByteString.EMPTY;
            case 2 ->
                    ByteString.copyFrom(
                            draws.bytes(draws.between(1, draws.oneIn(8) ? 1_100_000 : 8)));
            default ->
                    ByteString.copyFromUtf8(draws.oneOf(List.of(plain, "b", "cc", " d\n", "eeee")));
        };
    }

    /// Mostly a few values, and now and then up to `most`.
    static List<ByteString> anyValues(Draws draws, IntSupplier count, int most) {
        return draws.oneIn(10)
                ? numbers(draws.between(1, most))
                : Stream.generate(() -> anyValue(draws, count)).limit(draws.between(1, 4)).toList();
    }

    static List<ByteString> numbers(int count) {
        return IntStream.range(0, count).mapToObj(i -> ByteString.copyFromUtf8("" + i)).toList();
    }

    /// Now and then it has both a record and values, or neither.
    static ProduceRequest anyRequest(Draws draws, IntSupplier count, int mostValues) {
        var request =
                ProduceRequest.newBuilder()
                        .setProducerId(draws.oneOf(LABELS))
                        .setSequence(draws.oneOf(LABELS));
        boolean hasValues = draws.oneIn(2);
        if (hasValues) {
            request.addAllValues(anyValues(draws, count, mostValues));
        }
        if (hasValues == draws.oneIn(10)) {
            request.setRecord(
                    Record.newBuilder()
                            .setValue(anyValue(draws, count))
                            .setOffset(draws.oneIn(4) ? 9 : 0));
        }
        return request.build();
    }

    /// As in protobuf's text format, but without the bulk of long values and lists.
    static String text(Object part) {
        return switch (part) {
            case Message message ->
                    message.getAllFields().entrySet().stream()
                            .map(field -> field.getKey().getName() + ": " + text(field.getValue()))
                            .collect(joining(", ", "{", "}"));
            case List<?> list ->
                    list.stream()
                            .limit(VALUES_SHOWN)
                            .map(Messages::text)
                            .collect(
                                    joining(
                                            ", ",
                                            "[",
                                            list.size() > VALUES_SHOWN
                                                    ? ", … " + list.size() + " in all]"
                                                    : "]"));
            case ByteString bytes when bytes.size() > BYTES_SHOWN -> bytes.size() + " bytes";
            case ByteString bytes -> '"' + TextFormat.escapeBytes(bytes) + '"';
            default -> part.toString();
        };
    }
}
