package proglog.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Reads files and directories, without the parts of the JDK that take long to load.
final class Text {

    private Text() {}

    /// The names in `folder`, sorted; none if it does not exist.
    static List<String> names(Path folder) {
        String[] names = folder.toFile().list();
        if (names == null) {
            return List.of();
        }
        Arrays.sort(names);
        return List.of(names);
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The text between the first `before` and the next `after`; empty if there is no `before`.
    static String between(String text, String before, String after) {
        int begin = text.indexOf(before);
        return begin < 0
                ? ""
                : text.substring(
                        begin + before.length(), text.indexOf(after, begin + before.length()));
    }
}
