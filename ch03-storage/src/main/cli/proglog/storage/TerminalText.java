package proglog.storage;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import proglog.Bytes;
import proglog.VisibleText;

/// Escapes characters that would control a terminal.
final class TerminalText {

    private static final int SHOWN_BYTES = 1024;

    private TerminalText() {}

    /// UTF-8 as quoted text, anything else in hexadecimal. Long values are shortened.
    static String quote(Bytes value) {
        Bytes shown = value.slice(0, Math.min(value.length(), SHOWN_BYTES));
        String cut =
                shown.length() < value.length() ? "... (%s bytes)".formatted(value.length()) : "";
        try {
            return '"' + escape(decode(shown)) + '"' + cut;
        } catch (CharacterCodingException _) {
            return "0x" + HexFormat.of().formatHex(shown.toByteArray()) + cut;
        }
    }

    private static String decode(Bytes shown) throws CharacterCodingException {
        return StandardCharsets.UTF_8.newDecoder().decode(shown.asByteBuffer()).toString();
    }

    /// Escapes everything that moves the cursor, changes a colour or is invisible.
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints()
                .forEach(c -> {
                    switch (c) {
                        case '\n' -> escaped.append("\\n");
                        case '\t' -> escaped.append("\\t");
                        default -> VisibleText.append(escaped, c);
                    }
                });
        return escaped.toString();
    }
}
