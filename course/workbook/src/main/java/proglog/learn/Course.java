package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The project's folder, and where a reader writes. Immutable.
///
/// @param root the project
/// @param home where the reader's project and what `./learn` remembers are: `root`, unless a test
///   says otherwise
record Course(Path root, Path home) {

    /// Commands take this number for the part after the exam, as for a chapter.
    static final int LAST_PART = 11;

    private static final String LAST_LESSON = "broker/lesson";
    private static final Pattern FOLDER = Pattern.compile("ch(\\d\\d)-.+");

    /// The chapters in order, and then the last part.
    List<Chapter> chapters() {
        Chapter last = new Chapter(LAST_PART, root, root.resolve(LAST_LESSON));
        return Stream.concat(
                        modules().stream(),
                        Stream.of(last).filter(one -> Files.exists(one.folder())))
                .toList();
    }

    /// The chapters that are Maven modules, in order.
    List<Chapter> modules() {
        try (Stream<Path> folders = Files.list(root)) {
            return folders.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .flatMap(folder -> chapter(folder).stream())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// All stages in order.
    List<Stage> stages() {
        return chapters().stream().flatMap(chapter -> chapter.stages().stream()).toList();
    }

    private Optional<Chapter> chapter(Path folder) {
        String name = folder.getFileName().toString();
        Matcher form = FOLDER.matcher(name);
        return form.matches()
                ? Optional.of(new Chapter(Integer.parseInt(form.group(1)), root, folder))
                : Optional.empty();
    }

    /// The chapter that a reader calls `3`, `03` or `ch03`.
    Chapter chapter(String called) {
        Optional<Chapter> found = Optional.empty();
        if (called.matches("(ch)?\\d{1,2}")) {
            int number = Integer.parseInt(called.replace("ch", ""));
            found = chapters().stream().filter(one -> one.number() == number).findFirst();
        }
        return found.orElseThrow(() ->
                new StuckException(
                        "there is no chapter '%s'; there are %s".formatted(called, numbers())));
    }

    private String numbers() {
        return chapters().stream()
                .map(chapter -> String.valueOf(chapter.number()))
                .collect(Collectors.joining(", "));
    }

    /// What `./learn` remembers of the reader.
    Path memory() {
        return home.resolve(".learn");
    }
}
