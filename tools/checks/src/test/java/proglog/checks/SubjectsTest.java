package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// The broker and the command line have a source directory for each subject. A page lists those
/// directories, and each may use only the ones after it.
///
/// The directories share a package, so the compiler cannot check that. This test reads sources,
/// because class files do not show every use of a constant.
@Tag("rule")
final class SubjectsTest {

    /// @param upwards the uses against the order that are allowed; this set may only shrink
    record Subjects(String parent, String page, Set<String> upwards) {}

    static final List<Subjects> ALL =
            List.of(
                    new Subjects("broker/topics/src/main", "broker/README.md", Set.of()),
                    new Subjects("broker/kafka/src/main", "broker/README.md", Set.of()),
                    new Subjects(
                            "ch08-consensus/engines/jraft/src/main",
                            "ch08-consensus/engines/jraft/README.md",
                            Set.of()),
                    new Subjects(
                            "ch10-deploy/src/main/java/proglog/cli",
                            "ch10-deploy/src/main/java/proglog/cli/package-info.java",
                            Set.of("NodeLauncher -> Main"))); // a node is a process of the same
    // program

    private static final Pattern NOT_CODE =
            Pattern.compile("(?s:\"\"\".*?\"\"\")|\"(?:\\\\.|[^\"\\\\]++)*+\"|'\\\\?.'|//.*");
    private static final Pattern TYPE = Pattern.compile("(?<![.\\w])[A-Z]\\w*");
    private static final Pattern PACKAGE = Pattern.compile("package ([\\w.]+);");
    private static final Pattern OLD_WORD =
            Pattern.compile(
                    "(?i:named\\s+log|answer)|\\b(?:PartitionEntry|LogInfo|Partition)>? logs?\\b"
                            + "|\\b(?:Copy|Replica)\\w*>? cop(?:y|ies)\\b|\\bcopy ->");

    private final Path root = Repository.enclosing().root();

    @ParameterizedTest
    @FieldSource("ALL")
    void eachDirectoryUsesOnlyThoseAfterIt(Subjects subjects) throws IOException {
        assertThat(upwards(listed(subjects)))
                .as("uses against the order in %s: move what is used further down", subjects.page())
                .containsExactlyInAnyOrderElementsOf(subjects.upwards());
    }

    @ParameterizedTest
    @FieldSource("ALL")
    void thePageListsEveryDirectory(Subjects subjects) throws IOException {
        Path parent = root.resolve(subjects.parent());

        assertThat(
                        sources(parent).stream()
                                .map(file -> parent.resolve(parent.relativize(file).getName(0)))
                                .distinct())
                .containsExactlyInAnyOrderElementsOf(listed(subjects));
    }

    @ParameterizedTest
    @FieldSource("ALL")
    void eachDirectoryNamesItsInvariantAndItsFirstFile(Subjects subjects) throws IOException {
        assertThat(listed(subjects))
                .isNotEmpty()
                .allSatisfy(directory ->
                        assertThat(directory.resolve("README.md"))
                                .content()
                                .contains("**Invariant.**")
                                .containsPattern("Begin with \\[`\\w+`]\\(proglog/"));
    }

    @Test
    void theBrokerSaysPartitionReplicaAndResponse() throws IOException {
        for (String module : List.of("broker/topics/src", "broker/kafka/src")) {
            for (Path file : sources(root.resolve(module))) {
                assertThat(
                                OLD_WORD.matcher(Files.readString(file))
                                        .results()
                                        .map(MatchResult::group))
                        .as("%s: see the terms in docs/development/style.md", file)
                        .isEmpty();
            }
        }
    }

    @Test
    void findsAUseAgainstTheOrderInCodeOnly(@TempDir Path upper, @TempDir Path lower)
            throws IOException {
        Files.writeString(upper.resolve("Top.java"), "class Top extends Quiet {}");
        Files.writeString(
                lower.resolve("Quiet.java"), "class Quiet { String s = \"Top\"; } // Top");
        Files.writeString(
                lower.resolve("Loud.java"), "class Loud { int i = '\"' + Top.MAX + '\"'; }");

        assertThat(upwards(List.of(upper, lower))).containsExactly("Loud -> Top");
    }

    @Test
    void findsAnImportAgainstTheOrder(@TempDir Path upper, @TempDir Path lower) throws IOException {
        Files.writeString(upper.resolve("Top.java"), "package a.b; class Top {}");
        Files.writeString(lower.resolve("Nested.java"), "package a.b; import a.b.Top.Inner;");
        Files.writeString(lower.resolve("Static.java"), "package a.b; import static a.b.Top.MAX;");
        Files.writeString(lower.resolve("Other.java"), "package a.b; import a.b.v1.Top.Inner;");

        assertThat(upwards(List.of(upper, lower)))
                .containsExactly("Nested -> Top", "Static -> Top");
    }

    private List<Path> listed(Subjects subjects) throws IOException {
        Path page = root.resolve(subjects.page());
        return MarkdownFile.read(page).links().stream()
                .filter(link -> !link.contains(":"))
                .map(link -> page.resolveSibling(link).normalize())
                .filter(directory -> root.resolve(subjects.parent()).equals(directory.getParent()))
                .toList();
    }

    private static Set<String> upwards(List<Path> directories) throws IOException {
        Set<String> uses = new TreeSet<>();
        Set<String> above = new HashSet<>();
        for (Path directory : directories) {
            List<Path> files = sources(directory);
            for (Path file : files) {
                TYPE.matcher(code(file))
                        .results()
                        .map(MatchResult::group)
                        .filter(above::contains)
                        .forEach(used -> uses.add(type(file) + " -> " + used));
            }
            files.forEach(file -> above.add(type(file)));
        }
        return uses;
    }

    // Without the name of its own package, so that an import counts as any other use does.
    private static String code(Path file) throws IOException {
        String code = NOT_CODE.matcher(Files.readString(file)).replaceAll(" ");
        Matcher own = PACKAGE.matcher(code);
        return own.find() ? code.replace(own.group(1) + ".", "") : code;
    }

    private static String type(Path file) {
        return String.valueOf(file.getFileName()).replace(".java", "");
    }

    private static List<Path> sources(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
