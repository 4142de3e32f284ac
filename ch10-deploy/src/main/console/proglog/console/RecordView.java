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
import proglog.LogRecord;
import proglog.grpc.ShownRecord;

/// A record as shown on the page. Immutable.
///
/// @param offset its offset
/// @param at its append time, in milliseconds since 1970
/// @param bytes length of the value
/// @param value the start of the value: text if it is valid UTF-8, else hexadecimal
/// @param isText whether `value` is text
/// @param isCut whether the value is longer
/// @param isNull whether the value is null and not empty; absent otherwise
/// @param key the start of its key, in the same way; absent if it has none
/// @param headers the first ones, each as `name: value` or `name (null)`; absent if it has none
/// @param outcome as in [RecordOutcomes#at]; absent if it is committed
record RecordView(
        long offset,
        long at,
        int bytes,
        String value,
        boolean isText,
        boolean isCut,
        @JsonInclude(Include.NON_DEFAULT) boolean isNull,
        @JsonInclude(Include.NON_ABSENT) Optional<String> key,
        @JsonInclude(Include.NON_EMPTY) List<String> headers,
        @JsonInclude(Include.NON_EMPTY) String outcome) {

    private static final int MAX_HEADERS = 20;
    private static final int MAX_KEY_BYTES = 200; // also of a header

    /// Shows `record` with at most `max` bytes of its value.
    static RecordView of(LogRecord record, int max) {
        return of(ShownRecord.of(record), max);
    }

    /// The same with its key and headers.
    static RecordView of(ShownRecord whole, int max) {
        LogRecord record = whole.record();
        int length = record.value().length();
        boolean isCut = length > max;
        byte[] shown = record.value().slice(0, Math.min(length, max)).toByteArray();
        Optional<String> text = text(shown, isCut);
        return new RecordView(
                record.offset(),
                record.appendedAt().toEpochMilli(),
                length,
                text.orElseGet(() -> HexFormat.ofDelimiter(" ").formatHex(shown)),
                text.isPresent(),
                isCut,
                record.value().isNull(),
                whole.key().map(RecordView::brief),
                whole.headers().stream()
                        .limit(MAX_HEADERS)
                        .map(one ->
                                brief(Bytes.utf8(one.getKey()))
                                        + (one.getValue().isNull()
                                                ? " (null)"
                                                : ": " + brief(one.getValue())))
                        .toList(),
                "");
    }

    RecordView with(String found) {
        return new RecordView(offset, at, bytes, value, isText, isCut, isNull, key, headers, found);
    }

    private static String brief(Bytes bytes) {
        boolean isCut = bytes.length() > MAX_KEY_BYTES;
        byte[] start = bytes.slice(0, Math.min(bytes.length(), MAX_KEY_BYTES)).toByteArray();
        return text(start, isCut).orElseGet(() -> HexFormat.ofDelimiter(" ").formatHex(start))
                + (isCut ? " …" : "");
    }

    // The cut may split a character; the rest is still text.
    static Optional<String> text(byte[] utf8, boolean isCut) {
        CharBuffer text = CharBuffer.allocate(utf8.length);
        CoderResult result =
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8), text, !isCut);
        return result.isError() || text.flip().chars().anyMatch(RecordView::isControl)
                ? Optional.empty()
                : Optional.of(text.toString());
    }

    private static boolean isControl(int character) {
        return Character.isISOControl(character) && "\n\r\t".indexOf(character) < 0;
    }
}
