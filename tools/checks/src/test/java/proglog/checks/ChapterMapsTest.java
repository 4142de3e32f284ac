package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The first table of a chapter's README says which code is where. `PagesTest` checks its links.
@Tag("rule")
final class ChapterMapsTest {

    private static final Repository REPOSITORY = Repository.enclosing();
    private static final Pattern SIZE =
            Pattern.compile("]\\(([^)]+)\\) \\(about ([\\d,]+) lines\\)");

    static Stream<String> chapters() throws IOException {
        try (Stream<Path> entries = Files.list(REPOSITORY.root())) {
            List<String> numbered =
                    entries.map(REPOSITORY::name)
                            .filter(name -> name.matches("ch\\d\\d-.*"))
                            .sorted()
                            .toList();
            return Stream.concat(numbered.stream(), Stream.of("broker/lesson"));
        }
    }

    static Stream<String> chaptersAndTools() throws IOException {
        return Stream.concat(chapters(), Stream.of("tools"));
    }

    @ParameterizedTest
    @MethodSource("chaptersAndTools")
    void namesEachDirectory(String chapter) throws IOException {
        Path directory = REPOSITORY.root().resolve(chapter);
        List<String> named =
                map(directory).links().stream()
                        .map(link -> link.replaceFirst("[/#].*", ""))
                        .toList();

        assertThat(
                        filesBelow(directory).stream()
                                .map(directory::relativize)
                                .filter(file -> file.getNameCount() > 1)
                                .map(file -> file.getName(0).toString())
                                .distinct())
                .isNotEmpty()
                .isSubsetOf(named);
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void givesTheSizesOfTheCode(String chapter) throws IOException {
        Path directory = REPOSITORY.root().resolve(chapter);
        List<MatchResult> sizes =
                SIZE.matcher(String.join("\n", map(directory).lines())).results().toList();

        assertThat(sizes).isNotEmpty();
        for (MatchResult size : sizes) {
            int lines = 0;
            for (Path file : filesBelow(directory.resolve(size.group(1)))) {
                lines += file.toString().endsWith(".java") ? Files.readAllLines(file).size() : 0;
            }
            assertThat(Integer.parseInt(size.group(2).replace(",", "")))
                    .as("the lines of Java in %s/%s", chapter, size.group(1))
                    .isCloseTo(lines, withinPercentage(10));
        }
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void namesTheCommandThatRunsTheTests(String chapter) throws IOException {
        String module = chapter.startsWith("ch") ? chapter.substring(0, 4) : "topics";

        assertThat(map(REPOSITORY.root().resolve(chapter)).lines())
                .anyMatch(row -> row.startsWith("| its tests | `./proglog test " + module));
    }

    private static MarkdownFile map(Path directory) throws IOException {
        Path page = directory.resolve("README.md");
        return new MarkdownFile(
                page,
                Files.readAllLines(page).stream()
                        .limit(20)
                        .filter(line -> line.startsWith("|"))
                        .toList());
    }

    private static List<Path> filesBelow(Path directory) throws IOException {
        return new Repository(directory).files();
    }
}
