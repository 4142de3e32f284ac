package proglog.grpc;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.LogRecord;

/// Writes records as JSON, on one line.
public final class RecordJson {

    // A multiple of 3, so that the pieces of base64 join without padding.
    private static final int PIECE_BYTES = 48 * 1024;

    private static final String END = "\"}";

    private RecordJson() {}

    /// With the value in base64, whatever it is.
    static Bytes encoded(LogRecord record) {
        return Bytes.utf8(start(record, "value") + base64(record.value()) + END);
    }

    /// With the value as `text`, or as `base64` if it is not text.
    public static Bytes readable(LogRecord record) {
        Optional<String> text = text(record.value());
        return Bytes.utf8(
                text.isPresent()
                        ? start(record, "text") + escaped(text.get()) + END
                        : start(record, "base64") + base64(record.value()) + END);
    }

    /// The same in pieces, each made when it is asked for: escaped, a value may be six times as
    /// large.
    public static Iterable<Bytes> readablePieces(LogRecord record) {
        if (record.value().length() <= PIECE_BYTES) {
            return List.of(readable(record));
        }
        boolean isText =
                split(record.value(), true).stream().allMatch(one -> text(one).isPresent());
        List<Supplier<String>> pieces = new ArrayList<>();
        pieces.add(() -> start(record, isText ? "text" : "base64"));
        for (Bytes piece : split(record.value(), isText)) {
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

    private static String start(LogRecord record, String name) {
        return "{\"offset\":%s,\"appendedAt\":\"%s\",\"%s\":\""
                .formatted(record.offset(), record.appendedAt(), name);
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
