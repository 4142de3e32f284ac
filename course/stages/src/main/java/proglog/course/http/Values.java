package proglog.course.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import proglog.course.Log;
import proglog.course.seeds.Draws;

/// Draws values and offsets, and converts between values and the text that a story shows.
final class Values {

    static final String NOTHING = "nothing";

    private Values() {}

    static List<byte[]> of(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    /// The values "a1", "a2" and so on, for the name "a".
    static List<byte[]> numbered(String name, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> (name + i).getBytes(UTF_8)).toList();
    }

    /// A short text, any bytes, or zeros. The plainest is a letter that depends on its `offset`.
    static byte[] drawn(Draws draws, long offset) {
        if (!draws.oneIn(2)) {
            return draws.oneOf(of(Character.toString('a' + (int) (offset % 20)), "b", "", " c\n"));
        }
        int length = draws.between(0, draws.oneIn(10) ? 150_000 : 300);
        return draws.oneIn(4) ? new byte[length] : draws.bytes(length);
    }

    /// An offset in `[first, end)`, next to that range, or one that a narrower number takes for it.
    static long offset(Draws draws, long first, long end) {
        long near = draws.oneIn(10) ? -1 : draws.between(first, end + (draws.oneIn(4) ? 1 : 0));
        List<Long> far = List.of(1L << 32, -1L << 32, 1L << 31, Long.MIN_VALUE, Long.MAX_VALUE);
        return draws.oneIn(4) ? near + draws.oneOf(far) : near;
    }

    /// The value at `offset` in quotes, or [#NOTHING].
    static String read(Log log, long offset) throws IOException {
        return log.read(offset).map(value -> quoted(new String(value, UTF_8))).orElse(NOTHING);
    }

    static String shown(byte @Nullable [] value) {
        if (value == null) {
            return NOTHING;
        }
        String text = new String(value, UTF_8);
        String start = HexFormat.ofDelimiter(" ").formatHex(value, 0, Math.min(value.length, 6));
        return text.matches("[ -~]{0,12}")
                ? quoted(text)
                : "%s bytes (%s%s)".formatted(value.length, start, value.length > 6 ? " ..." : "");
    }

    static String quoted(String text) {
        return '"' + text + '"';
    }
}
