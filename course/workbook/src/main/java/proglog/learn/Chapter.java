package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A chapter's directory, with its lessons and stages. It reads its lessons once. For many threads.
final class Chapter implements Comparable<Chapter> {

    private final int number;
    private final Path root;
    private final Path folder;
    private List<Stage> stages = List.of();

    /// @param folder the chapter's, in the project `root`
    Chapter(int number, Path root, Path folder) {
        this.number = number;
        this.root = root;
        this.folder = folder;
    }

    int number() {
        return number;
    }

    Path root() {
        return root;
    }

    Path folder() {
        return folder;
    }

    /// Its stages in order.
    synchronized List<Stage> stages() {
        if (stages.isEmpty()) {
            stages = Stage.read(this);
        }
        return stages;
    }

    /// Its directory, `ch03-storage` or `broker/lesson`.
    String name() {
        return name(root, folder);
    }

    boolean followsTheExam() {
        return number >= Course.LAST_PART;
    }

    /// The words of its README's title: `bytes that survive`.
    String title() {
        return read(folder.resolve(Section.README))
                .lines()
                .limit(1)
                .filter(line -> line.matches("# (Chapter \\d+|The last part):.*"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(name());
    }

    /// The pages that may have stages, from its folder: its README, and those of its directories.
    List<String> pages() {
        return Stream.concat(Stream.of(folder), Folders.list(folder).stream())
                .map(place -> place.resolve(Section.README))
                .filter(Files::exists)
                .map(page -> name(folder, page))
                .toList();
    }

    /// The pages of its road in order: its README, and those of its directories `2-…`, `3-…`.
    List<String> road() {
        return pages().stream()
                .filter(page -> page.equals(Section.README) || page.matches("\\d-.*"))
                .toList();
    }

    static List<Path> javaFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(file -> file.toString().endsWith(".java")).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String name(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }

    static String read(Path file) {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new StuckException("cannot read %s: %s".formatted(file, e), e);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Chapter chapter && folder.equals(chapter.folder);
    }

    @Override
    public int hashCode() {
        return folder.hashCode();
    }

    @Override
    public int compareTo(Chapter other) {
        return Integer.compare(number, other.number);
    }
}
