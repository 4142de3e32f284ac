package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// A chapter's core, its `src/main/java`, stays small enough to be read whole, and its pages lead
/// to each file. A `package-info` does not count.
@Tag("rule")
final class CoresTest {

    record Limit(String chapter, int files, int lines) {}

    // The sizes at which the cores were sorted out, with some lines to spare for repairs.
    static final List<Limit> LIMITS =
            List.of(
                    new Limit("ch01-http-log", 25, 1500),
                    new Limit("ch03-storage", 15, 2800),
                    new Limit("ch04-grpc", 12, 1750),
                    new Limit("ch05-security", 14, 1300),
                    new Limit("ch06-observability", 13, 1400),
                    new Limit("ch07-discovery", 13, 1150),
                    new Limit("ch08-consensus", 18, 2620),
                    new Limit("ch09-loadbalance", 12, 1550),
                    new Limit("ch10-deploy", 12, 1650));

    private static final String ADVICE =
            "move what is not the chapter's subject to src/main/support, hardening or cli";

    private final Repository repository = Repository.enclosing();

    @Test
    void everyChapterHasALimit() throws IOException {
        try (Stream<Path> entries = Files.list(repository.root())) {
            assertThat(entries.map(repository::name).filter(name -> name.matches("ch\\d\\d-.*")))
                    .isSubsetOf(LIMITS.stream().map(Limit::chapter).toList());
        }
    }

    @ParameterizedTest
    @FieldSource("LIMITS")
    void staysWithinItsLimit(Limit limit) throws IOException {
        List<Path> core = core(limit.chapter());
        int lines = 0;
        for (Path file : core) {
            lines += Files.readAllLines(file).size();
        }

        assertThat(core.size())
                .as("files in the core of %s: %s", limit.chapter(), ADVICE)
                .isBetween(1, limit.files());
        assertThat(lines)
                .as("lines in the core of %s: %s", limit.chapter(), ADVICE)
                .isLessThanOrEqualTo(limit.lines());
    }

    @ParameterizedTest
    @FieldSource("LIMITS")
    void itsReadmeLinksEachFile(Limit limit) throws IOException {
        Path folder = repository.root().resolve(limit.chapter());
        List<Path> linked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder, 2)) {
            for (Path page : files.filter(file -> file.endsWith("README.md")).toList()) {
                MarkdownFile.read(page).links().stream()
                        .filter(link -> !link.contains(":"))
                        .map(link -> page.resolveSibling(link.replaceFirst("#.*", "")).normalize())
                        .forEach(linked::add);
            }
        }

        assertThat(
                        core(limit.chapter()).stream()
                                .filter(file -> !linked.contains(file))
                                .map(repository::name))
                .as(
                        "link these in %s/production/README.md, under 'Read in this order'",
                        limit.chapter())
                .isEmpty();
    }

    private List<Path> core(String chapter) throws IOException {
        try (Stream<Path> files = Files.walk(repository.root().resolve(chapter, "src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.endsWith("package-info.java"))
                    .sorted()
                    .toList();
        }
    }
}
