package proglog.course.consensus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import proglog.course.Log;
import proglog.course.seeds.Draws;

/// Values as texts with one character for each byte, so that they can be compared and printed.
final class Values {

    private static final int SHOWN = 8; // values of a list, and characters of a value
    private static final List<String> PLAIN =
            List.of("red", "gold", "pink", "grey", "teal", "plum");
    private static final List<Integer> COUNTS = List.of(128, 256, 1000, 1024);
    private static final List<Integer> LENGTHS = List.of(128, 256, 8192, 32_768, 65_536);

    private Values() {}

    static List<byte[]> of(String... texts) {
        return of(List.of(texts));
    }

    static List<byte[]> of(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(ISO_8859_1)).toList();
    }

    /// The values of one append: mostly a few words, now and then many, or any bytes.
    ///
    /// @param before grows during a run, so that its plainest values differ
    static List<String> drawn(Draws draws, int before) {
        if (draws.oneIn(12)) {
            return IntStream.range(0, near(COUNTS, draws)).mapToObj(i -> "v" + i).toList();
        }
        List<String> values = new ArrayList<>();
        for (int left = draws.between(1, 4); left > 0; left--) {
            String plain = PLAIN.get((before + values.size()) % PLAIN.size());
            List<String> words = List.of(plain, "green", "blue", "", " ", "\u00ff");
            boolean isLong = draws.oneIn(10);
            values.add(isLong ? text(draws.bytes(near(LENGTHS, draws))) : draws.oneOf(words));
        }
        return List.copyOf(values);
    }

    private static int near(List<Integer> limits, Draws draws) {
        int limit = draws.oneOf(limits);
        return draws.around(limit, 1, limit + 1);
    }

    static void append(Log log, String value) {
        try {
            log.append(of(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
