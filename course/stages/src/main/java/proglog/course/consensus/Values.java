package proglog.course.consensus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import proglog.course.Log;

/// Values as texts with one character for each byte, so that they can be compared and printed.
final class Values {

    private static final int SHOWN = 8; // values of a list, and characters of a value

    private Values() {}

    static List<byte[]> of(String... texts) {
        return Arrays.stream(texts).map(text -> text.getBytes(ISO_8859_1)).toList();
    }

    static String text(byte[] value) {
        return new String(value, ISO_8859_1);
    }

    static List<String> in(Log log) throws IOException {
        List<String> texts = new ArrayList<>();
        for (long offset = 0, end = log.end(); offset < end; offset++) {
            texts.add(log.read(offset).map(Values::text).orElse("(none)"));
        }
        return texts;
    }

    /// Short enough for a line of a story.
    static String shown(List<String> texts) {
        List<String> first = texts.stream().limit(SHOWN).map(Values::shown).toList();
        return texts.size() > SHOWN
                ? "%s and %s more".formatted(first, texts.size() - SHOWN)
                : first.toString();
    }

    private static String shown(String text) {
        return text.matches("[\\w-]{1," + SHOWN + "}")
                ? text
                : "(%s bytes)".formatted(text.length());
    }
}
