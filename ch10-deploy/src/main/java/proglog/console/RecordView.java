package proglog.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.console.TopicRecord.Field;
import proglog.grpc.cli.ShownRecord;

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
/// @param isKeyBinary whether `key` is hexadecimal; absent otherwise
/// @param headers the first ones, each as `name: value`, `name (binary): 00 ff` or `name (null)`;
///   absent if it has none
/// @param moreHeaders how many headers are left out; absent if none is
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
        @JsonInclude(Include.NON_DEFAULT) boolean isKeyBinary,
        @JsonInclude(Include.NON_EMPTY) List<String> headers,
        @JsonInclude(Include.NON_DEFAULT) int moreHeaders,
        @JsonInclude(Include.NON_EMPTY) String outcome) {

    private static final int MAX_HEADERS = 20;
    private static final int MAX_KEY_BYTES = 200; // also of a header

    /// Shows a record with its key and headers, and at most `max` bytes of its value.
    static RecordView of(ShownRecord whole, int max) {
        LogRecord record = whole.record();
        Field value = Field.of(record.value(), max);
        return new RecordView(
                record.offset(),
                record.appendedAt().toEpochMilli(),
                value.bytes(),
                value.text(),
                !value.kind().equals("binary"),
                value.isCut(),
                record.value().isNull(),
                whole.key().map(RecordView::brief),
                whole.key().filter(RecordView::isBinary).isPresent(),
                whole.headers().stream().limit(MAX_HEADERS).map(RecordView::header).toList(),
                Math.max(0, whole.headers().size() - MAX_HEADERS),
                "");
    }

    RecordView with(String found) {
        return new RecordView(
                offset,
                at,
                bytes,
                value,
                isText,
                isCut,
                isNull,
                key,
                isKeyBinary,
                headers,
                moreHeaders,
                found);
    }

    private static String header(Map.Entry<String, Bytes> header) {
        String name = brief(Bytes.utf8(header.getKey()));
        Bytes value = header.getValue();
        return value.isNull()
                ? name + " (null)"
                : name + (isBinary(value) ? " (binary): " : ": ") + brief(value);
    }

    private static boolean isBinary(Bytes bytes) {
        return Field.of(bytes, MAX_KEY_BYTES).kind().equals("binary");
    }

    private static String brief(Bytes bytes) {
        Field start = Field.of(bytes, MAX_KEY_BYTES);
        return start.text() + (start.isCut() ? " …" : "");
    }
}
