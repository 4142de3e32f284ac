package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A page that says which test holds a promise names a test that exists.
@Tag("rule")
final class NamedTestsTest {

    private static final Pattern TEST =
            Pattern.compile("`([A-Z]\\w*(?:Test|Contract))(?:\\.(\\w+))?`");

    @Test
    void everyTestThatAPageNamesExists() throws IOException {
        assertThat(missing(Repository.enclosing())).isEmpty();
    }

    @Test
    void takesNoOtherChaptersTestForThePagesOwn(@TempDir Path root) throws IOException {
        write(root.resolve("ch01/MainTest.java"), "void starts() {}");
        write(root.resolve("ch03/MainTest.java"), "void recovers() {}");
        write(root.resolve("ch03/FrameTest.java"), "void encodes() {}");
        write(
                root.resolve("ch01/README.md"),
                "`MainTest.starts` `MainTest.recovers` `FrameTest.encodes` `FrameTest` `GoneTest`");

        assertThat(missing(new Repository(root)))
                .containsExactly(
                        "ch01/README.md: `MainTest.recovers`", "ch01/README.md: `GoneTest`");
    }

    private static List<String> missing(Repository repository) throws IOException {
        List<Path> files = repository.files();
        List<String> missing = new ArrayList<>();
        for (MarkdownFile page : repository.pages()) {
            String text = String.join("\n", page.lines());
            for (MatchResult named : TEST.matcher(text).results().toList()) {
                List<Path> classes = nearest(page.path(), named.group(1) + ".java", files);
                String method = named.group(2);
                boolean isOnlyAClass = method == null || method.equals("java");
                if (isOnlyAClass ? classes.isEmpty() : !declares(classes, method)) {
                    missing.add(repository.name(page.path()) + ": " + named.group());
                }
            }
        }
        return missing;
    }

    // Chapters have tests of the same name, and a page means that of its own chapter.
    private static List<Path> nearest(Path place, String name, List<Path> files) {
        List<Path> found =
                files.stream()
                        .filter(file -> file.endsWith(name) && file.startsWith(place))
                        .toList();
        Path above = place.getParent();
        return found.isEmpty() && above != null ? nearest(above, name, files) : found;
    }

    private static boolean declares(List<Path> classes, String method) throws IOException {
        for (Path source : classes) {
            if (Files.readString(source).contains(" " + method + "(")) {
                return true;
            }
        }
        return false;
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
