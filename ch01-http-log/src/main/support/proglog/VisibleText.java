package proglog;

import java.util.Locale;

/// Escapes characters of unknown text for terminals and log lines.
public final class VisibleText {

    private VisibleText() {}

    /// `text` as one line that controls no terminal. Quotes and backslashes stay as they are.
    public static String line(String text) {
        StringBuilder line = new StringBuilder();
        for (int c : text.codePoints().toArray()) {
            if (isVisible(c)) {
                line.appendCodePoint(c);
            } else {
                append(line, c);
            }
        }
        return line.toString();
    }

    /// Appends the character `c` to `text`. One that is invisible, ends the line or controls a
    /// terminal is written as its number; a quote and a backslash get a backslash.
    public static void append(StringBuilder text, int c) {
        if (c == '"' || c == '\\') {
            text.append('\\').append((char) c);
        } else if (isVisible(c)) {
            text.appendCodePoint(c);
        } else {
            text.append(String.format(Locale.ROOT, "\\u{%x}", c));
        }
    }

    private static boolean isVisible(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            default -> true;
        };
    }
}
