package proglog.grpc.cli;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.function.Supplier;
import proglog.Bytes;

/// Writes records as JSON, on one line. A null value is `null`, and a null key is left out.
public final class RecordJson {

    // A multiple of 3, so that the pieces of base64 join without padding.
    private static final int PIECE_BYTES = 48 * 1024;

    private static final String END = "\"}";

    private RecordJson() {}

    /// With the key, the headers' values and the value in base64, whatever they are.
    static Bytes encoded(ShownRecord shown, OptionalInt partition) {
        Bytes value = shown.record().value();
        return Bytes.utf8(start(shown, partition, true) + encoded("value", value) + "}");
    }

    /// With the value as `text`, or as `base64` if it is not text, the `key`, or `keyBase64`, and
    /// the `headers`; for a topic's record, also with its `partition`.
    static Bytes readable(ShownRecord shown, OptionalInt partition) {
        return Bytes.utf8(
                start(shown, partition, false)
                        + field(shown.record().value(), "text", "base64")
                        + "}");
    }

    /// The same in pieces, each made when it is asked for: escaped, a value may be six times as
    /// large.
    public static Iterable<Bytes> readablePieces(ShownRecord shown, OptionalInt partition) {
        Bytes value = shown.record().value();
        if (value.length() <= PIECE_BYTES) {
            return List.of(readable(shown, partition));
        }
        boolean isText = split(value, true).stream().allMatch(one -> text(one).isPresent());
        List<Supplier<String>> pieces = new ArrayList<>();
        pieces.add(
                () -> start(shown, partition, false) + (isText ? "\"text\":\"" : "\"base64\":\""));
        for (Bytes piece : split(value, isText)) {
            pieces.add(() -> isText ? escaped(piece.toUtf8()) : base64(piece));
        }
        pieces.add(() -> END);
        return () -> pieces.stream().map(piece -> Bytes.utf8(piece.get())).iterator();
    }

    private static List<Bytes> split(Bytes value, boolean keepsCharacters) {
        List<Bytes> pieces = new ArrayList<>();
        int at = 0;
        while (at < value.length()) {
            int end = Math.min(at + PIECE_BYTES, value.length());
            // In UTF-8, up to three bytes 10xxxxxx continue a character.
            for (int more = 0; keepsCharacters && more < 3 && continues(value, end); more++) {
                end++;
            }
            pieces.add(value.slice(at, end - at));
            at = end;
        }
        return pieces;
    }

    private static boolean continues(Bytes value, int at) {
        return at < value.length() && (value.byteAt(at) & 0xc0) == 0x80;
    }

    private static String start(ShownRecord shown, OptionalInt partition, boolean isEncoded) {
        StringBuilder json = new StringBuilder("{");
        partition.ifPresent(number -> json.append("\"partition\":").append(number).append(','));
        json.append("\"offset\":").append(shown.record().offset());
        json.append(",\"appendedAt\":\"").append(shown.record().appendedAt()).append("\",");
        shown.timestampMillis()
                .ifPresent(millis -> json.append("\"timestamp\":").append(millis).append(','));
        shown.key()
                .ifPresent(key ->
                        json.append(
                                        isEncoded
                                                ? field("key", base64(key))
                                                : field(key, "key", "keyBase64"))
                                .append(','));
        StringJoiner headers = new StringJoiner(",", "\"headers\":[", "],").setEmptyValue("");
        for (Map.Entry<String, Bytes> header : shown.headers()) {
            Bytes value = header.getValue();
            headers.add(
                    "{%s,%s}"
                            .formatted(
                                    field("name", escaped(header.getKey())),
                                    isEncoded
                                            ? encoded("value", value)
                                            : field(value, "text", "base64")));
        }
        return json.append(headers).toString();
    }

    private static String encoded(String name, Bytes value) {
        return value.isNull() ? nullField(name) : field(name, base64(value));
    }

    private static String nullField(String name) {
        return '"' + name + "\":null";
    }

    private static String field(Bytes value, String asText, String otherwise) {
        if (value.isNull()) {
            return nullField(asText);
        }
        return text(value)
                .map(text -> field(asText, escaped(text)))
                .orElseGet(() -> field(otherwise, base64(value)));
    }

    private static String field(String name, String escaped) {
        return '"' + name + "\":\"" + escaped + '"';
    }

    private static String base64(Bytes value) {
        return Base64.getEncoder().encodeToString(value.toByteArray());
    }

    private static Optional<String> text(Bytes value) {
        try {
            ByteBuffer bytes = value.asByteBuffer();
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> escaped.append('\\').append(c);
                case '\n' -> escaped.append("\\n");
                case '\r' -> escaped.append("\\r");
                case '\t' -> escaped.append("\\t");
                default -> {
                    if (Character.isISOControl(c)) {
                        escaped.append("\\u00").append(hex(c >> 4)).append(hex(c));
                    } else {
                        escaped.append(c);
                    }
                }
            }
        }
        return escaped.toString();
    }

    private static char hex(int digit) {
        return Character.forDigit(digit & 0xf, 16);
    }
}
