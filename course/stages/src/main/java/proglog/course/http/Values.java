package proglog.course.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import proglog.course.Log;

/// Converts between values and the text that a story shows.
final class Values {

    static final String NOTHING = "nothing";

    private Values() {}

    static List<byte[]> of(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    /// The value at `offset` in quotes, or [#NOTHING].
    static String read(Log log, long offset) throws IOException {
        return log.read(offset).map(value -> quoted(new String(value, UTF_8))).orElse(NOTHING);
    }

    static String quoted(String text) {
        return '"' + text + '"';
    }
}
