package proglog.grpc.cli;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import proglog.Bytes;

/// Reads what cannot be typed: `\n`, `\r`, `\t`, `\0`, `\\`, and `\x1f` for any byte.
public final class Escapes {

    private static final int HEX_DIGITS = 2;

    private Escapes() {}

    /// The bytes that `text` stands for, in UTF-8.
    public static Bytes decode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int at = 0;
        while (at < text.length()) {
            int next = text.indexOf('\\', at);
            int end = next < 0 ? text.length() : next;
            bytes.writeBytes(text.substring(at, end).getBytes(StandardCharsets.UTF_8));
            at = end;
            if (at < text.length()) {
                char kind = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
                at += 2;
                if (kind == 'x') {
                    bytes.write(hex(text, at));
                    at += HEX_DIGITS;
                } else {
                    bytes.write(control(kind, text));
                }
            }
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static int hex(String text, int at) {
        try {
            return HexFormat.fromHexDigits(text, at, at + HEX_DIGITS);
        } catch (IndexOutOfBoundsException | NumberFormatException _) {
            throw unknown(text);
        }
    }

    private static int control(char kind, String text) {
        return switch (kind) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case '0' -> 0;
            case '\\' -> '\\';
            default -> throw unknown(text);
        };
    }

    private static IllegalArgumentException unknown(String text) {
        return new IllegalArgumentException(
                "'%s' has an unknown escape after a backslash; use \\n \\r \\t \\0 \\x1f \\\\"
                        .formatted(text));
    }
}
