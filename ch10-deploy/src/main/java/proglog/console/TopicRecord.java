package proglog.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import proglog.Bytes;
import proglog.grpc.cli.ShownRecord;

/// A record of a topic as the page shows it. Immutable.
///
/// @param at its append time, in milliseconds since 1970
/// @param headers the first of its `headerCount` headers
/// @param outcome as in [RecordOutcomes#at]; absent if it is committed
record TopicRecord(
        int partition,
        long offset,
        long at,
        Field key,
        Field value,
        List<Header> headers,
        int headerCount,
        @JsonInclude(Include.NON_EMPTY) String outcome) {

    private static final int BRIEF_BYTES = 256;
    private static final int BRIEF_HEADERS = 5;
    private static final int DETAILED_BYTES = 8192;
    private static final int DETAILED_HEADERS = 100;

    /// The start of a key or a value.
    ///
    /// @param kind `null`, `text` or `binary`
    /// @param text in hexadecimal if it is binary
    /// @param bytes the whole length
    record Field(String kind, String text, int bytes, boolean isCut) {

        static Field of(Bytes whole, int max) {
            if (whole.isNull()) {
                return new Field("null", "", 0, false);
            }
            boolean isCut = whole.length() > max;
            byte[] start = whole.slice(0, Math.min(whole.length(), max)).toByteArray();
            Optional<String> text = asText(start, isCut);
            return new Field(
                    text.isPresent() ? "text" : "binary",
                    text.orElseGet(() -> HexFormat.ofDelimiter(" ").formatHex(start)),
                    whole.length(),
                    isCut);
        }

        // The cut may split a character; the rest is still text.
        private static Optional<String> asText(byte[] utf8, boolean isCut) {
            CharBuffer text = CharBuffer.allocate(utf8.length);
            CoderResult result =
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8), text, !isCut);
            return result.isError() || text.flip().chars().anyMatch(Field::isControl)
                    ? Optional.empty()
                    : Optional.of(text.toString());
        }

        private static boolean isControl(int character) {
            return Character.isISOControl(character) && "\n\r\t".indexOf(character) < 0;
        }
    }

    record Header(Field name, Field value) {}

    /// As much of `record` as a row of a list needs.
    static TopicRecord brief(int partition, ShownRecord record) {
        return of(partition, record, BRIEF_BYTES, BRIEF_HEADERS);
    }

    /// As much of `record` as its own view needs, which fetches the whole value separately.
    static TopicRecord detailed(int partition, ShownRecord record) {
        return of(partition, record, DETAILED_BYTES, DETAILED_HEADERS);
    }

    private static TopicRecord of(int partition, ShownRecord shown, int bytes, int headers) {
        return new TopicRecord(
                partition,
                shown.record().offset(),
                shown.record().appendedAt().toEpochMilli(),
                Field.of(shown.key().orElse(Bytes.NULL), bytes),
                Field.of(shown.record().value(), bytes),
                shown.headers().stream()
                        .limit(headers)
                        .map(one ->
                                new Header(
                                        Field.of(Bytes.utf8(one.getKey()), BRIEF_BYTES),
                                        Field.of(one.getValue(), bytes)))
                        .toList(),
                shown.headers().size(),
                "");
    }

    TopicRecord with(String found) {
        return new TopicRecord(partition, offset, at, key, value, headers, headerCount, found);
    }
}
