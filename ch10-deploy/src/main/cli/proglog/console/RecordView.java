package proglog.console;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import proglog.LogRecord;

/// A record as shown on the page. Immutable.
///
/// @param offset its offset
/// @param at its append time, in milliseconds since 1970
/// @param bytes length of the value
/// @param value the start of the value: text if it is valid UTF-8, else hexadecimal
/// @param isText whether `value` is text
/// @param isCut whether the value is longer
record RecordView(long offset, long at, int bytes, String value, boolean isText, boolean isCut) {

    /// Shows `record` with at most `max` bytes of its value.
    static RecordView of(LogRecord record, int max) {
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
                isCut);
    }

    // The cut may split a character; the rest is still text.
    private static Optional<String> text(byte[] utf8, boolean isCut) {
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
