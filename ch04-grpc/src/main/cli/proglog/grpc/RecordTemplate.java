package proglog.grpc;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import proglog.Bytes;
import proglog.LogRecord;

/// How a record is printed, as `--format` says it. Immutable.
///
/// The letters are those of kcat, and of rpk where kcat has none.
record RecordTemplate(List<Function<LogRecord, Bytes>> parts) {

    RecordTemplate {
        parts = List.copyOf(parts);
    }

    /// Reads a template such as `%o %s\n`.
    static RecordTemplate parse(String text) {
        List<Function<LogRecord, Bytes>> parts = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int next = text.indexOf('%', at);
            int end = next < 0 ? text.length() : next;
            if (end > at) {
                Bytes literal = Escapes.decode(text.substring(at, end));
                parts.add(_ -> literal);
            }
            at = end;
            if (at < text.length()) {
                parts.add(field(at + 1 < text.length() ? text.charAt(at + 1) : ' ', text));
                at += 2;
            }
        }
        return new RecordTemplate(parts);
    }

    private static Function<LogRecord, Bytes> field(char letter, String text) {
        return switch (letter) {
            case 's', 'v' -> LogRecord::value;
            case 'S', 'V' -> record -> ascii(record.value().length());
            case 'o' -> record -> ascii(record.offset());
            case 'T' -> record -> ascii(record.appendedAt().toEpochMilli());
            case 'd' -> record -> ascii(record.appendedAt());
            case '%' -> _ -> ascii('%');
            default ->
                    throw new IllegalArgumentException(
                            "'%s' has a %% that begins none of %%s %%S %%o %%T %%d %%%%"
                                    .formatted(text));
        };
    }

    private static Bytes ascii(Object value) {
        return Bytes.wrap(value.toString().getBytes(StandardCharsets.US_ASCII));
    }
}
