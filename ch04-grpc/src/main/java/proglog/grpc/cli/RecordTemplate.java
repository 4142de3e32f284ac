package proglog.grpc.cli;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import proglog.Bytes;

/// How a record is printed, as `--format` says it. Immutable.
///
/// The letters are those of kcat, and of rpk where kcat has none.
record RecordTemplate(List<BiFunction<ShownRecord, OptionalInt, Bytes>> parts) {

    private static final Bytes NULL = Bytes.utf8("NULL");

    RecordTemplate {
        parts = List.copyOf(parts);
    }

    /// Reads a template such as `%o %s\n`.
    static RecordTemplate parse(String text) {
        List<BiFunction<ShownRecord, OptionalInt, Bytes>> parts = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int next = text.indexOf('%', at);
            int end = next < 0 ? text.length() : next;
            if (end > at) {
                Bytes literal = Escapes.decode(text.substring(at, end));
                parts.add((_, _) -> literal);
            }
            at = end;
            if (at < text.length()) {
                parts.add(field(at + 1 < text.length() ? text.charAt(at + 1) : ' ', text));
                at += 2;
            }
        }
        return new RecordTemplate(parts);
    }

    private static BiFunction<ShownRecord, OptionalInt, Bytes> field(char letter, String text) {
        return switch (letter) {
            case 's', 'v' -> (shown, _) -> visible(shown.record().value());
            case 'S', 'V' -> (shown, _) -> size(shown.record().value());
            case 'o' -> (shown, _) -> ascii(shown.record().offset());
            case 'T' -> (shown, _) -> ascii(shown.record().appendedAt().toEpochMilli());
            case 'd' -> (shown, _) -> ascii(shown.record().appendedAt());
            case 'k' -> (shown, _) -> shown.key().orElse(Bytes.EMPTY);
            case 'K' -> (shown, _) -> size(shown.key().orElse(Bytes.NULL));
            case 'h' -> (shown, _) -> headers(shown);
            case 'p' ->
                    (_, partition) ->
                            ascii(
                                    partition.orElseThrow(() ->
                                            new IllegalArgumentException(
                                                    "%p in --format needs --topic")));
            case '%' -> (_, _) -> ascii('%');
            default ->
                    throw new IllegalArgumentException(
                            "'%s' has an unknown placeholder; use %%s %%S %%o %%T %%d %%k %%K %%h %%p %%%%"
                                    .formatted(text));
        };
    }

    /// `value`, or `NULL` for a null value, which would look like an empty one.
    static Bytes visible(Bytes value) {
        return value.isNull() ? NULL : value;
    }

    private static Bytes size(Bytes value) {
        return ascii(value.isNull() ? -1 : value.length());
    }

    private static Bytes headers(ShownRecord shown) {
        return Bytes.utf8(
                shown.headers().stream()
                        .map(header -> header.getKey() + "=" + visible(header.getValue()).toUtf8())
                        .collect(Collectors.joining(",")));
    }

    private static Bytes ascii(Object value) {
        return Bytes.wrap(value.toString().getBytes(StandardCharsets.US_ASCII));
    }
}
