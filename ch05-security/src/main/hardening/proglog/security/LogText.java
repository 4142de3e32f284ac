package proglog.security;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import proglog.VisibleText;

/// Makes text from clients safe for a log line: it stays on one line, controls no terminal, and is
/// short.
public final class LogText {

    private static final int MAX_CHARACTERS = 512;

    private LogText() {}

    static String of(List<Path> files) {
        return files.stream()
                .map(Path::toString)
                .map(LogText::of)
                .collect(Collectors.joining(", "));
    }

    /// `text` with invisible characters escaped, and shortened to 512 characters.
    public static String of(String text) {
        StringBuilder safe = new StringBuilder();
        text.codePoints().limit(MAX_CHARACTERS).forEach(c -> VisibleText.append(safe, c));
        if (text.codePointCount(0, text.length()) > MAX_CHARACTERS) {
            safe.append("...");
        }
        return safe.toString();
    }
}
