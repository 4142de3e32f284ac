package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the POMs say about the modules, and where the modules keep their sources.
@Tag("rule")
final class ModulesTest {

    private static final Pattern OURS =
            Pattern.compile("<groupId>dev.proglog</groupId>\\s*<artifactId>([^<]+)<");

    private final Path root = Repository.enclosing().root();

    /// @param needs the artifacts of this project that the POM names: its parent, and dependencies
    ///   of any scope
    private record Module(
            String directory, String artifact, boolean isDeployed, List<String> needs) {

        boolean isIn(String directories) {
            return directory.matches("(" + directories + ")(/.*)?");
        }
    }

    @Test
    void noChapterAndNoPartOfTheBrokerNeedsAToolOrTheCourse() throws IOException {
        List<String> others = artifacts("tools|course");

        assertThat(others).contains("course", "workbook", "torture");
        assertThat(modules())
                .filteredOn(module -> !module.isIn("tools|course"))
                .anyMatch(module -> module.needs().contains("ch03-storage"))
                .allSatisfy(module ->
                        assertThat(module.needs())
                                .as(module.directory())
                                .doesNotContainAnyElementsOf(others));
    }

    @Test
    void theCourseNeedsNoToolButTheLauncherAndThoseOfItsExam() throws IOException {
        List<String> tools = artifacts("tools");

        assertThat(
                        modules().stream()
                                .filter(module -> module.isIn("course"))
                                .flatMap(module ->
                                        module.needs().stream()
                                                .filter(tools::contains)
                                                .map(tool -> module.artifact() + " -> " + tool)))
                .isSubsetOf("exam -> torture", "exam -> benchmarks", "workbook -> launcher");
    }

    // The plugin that publishes to Maven Central ignores `maven.deploy.skip`, so it has a list.
    @Test
    void theReleaseExcludesEveryModuleThatIsNotDeployed() throws IOException {
        List<String> skipped =
                modules().stream()
                        .filter(module -> !module.isDeployed())
                        .map(Module::artifact)
                        .toList();

        assertThat(skipped).contains("torture");
        assertThat(values("excludeArtifact", pom(".")))
                .containsExactlyInAnyOrderElementsOf(skipped);
    }

    @Test
    void allMainCodeLiesInSrcMainJava() throws IOException {
        Repository repository = Repository.enclosing();

        assertThat(repository.files())
                .map(repository::name)
                .filteredOn(name -> name.matches(".*/src/main/.*\\.java"))
                .isNotEmpty()
                .filteredOn(name -> !name.contains("/src/main/java/"))
                .as("a module has one source root: give these a package in src/main/java")
                .isEmpty();
    }

    // PIT says nothing of a pattern that a move or a rename has left without a class.
    @ParameterizedTest
    @CsvSource({"pit.classes, main", "pit.excludedClasses, main", "pit.excludedTests, test"})
    void eachPatternOfTheMutationTestsMatchesAClass(String property, String sources)
            throws IOException {
        List<String> checked = new ArrayList<>();
        for (Module module : modules()) {
            for (String patterns : values(property, pom(module.directory()))) {
                List<String> classes =
                        classes(root.resolve(module.directory(), "src", sources, "java"));
                assertThat(patterns.split(","))
                        .filteredOn(glob -> !glob.equals("*.v1.*")) // generated
                        .filteredOn(glob -> classes.stream().noneMatch(matcher(glob)))
                        .as("%s of %s", property, module.directory())
                        .isEmpty();
                checked.add(module.artifact());
            }
        }

        assertThat(checked).contains("broker-kafka");
    }

    // A pattern of nested classes counts for their outer class.
    private static Predicate<String> matcher(String glob) {
        String outer = glob.replaceFirst("\\$.*", "");
        return Pattern.compile(outer.replace(".", "\\.").replace("*", ".*")).asMatchPredicate();
    }

    private static List<String> classes(Path sources) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            return files.map(file -> sources.relativize(file).toString())
                    .filter(name -> name.endsWith(".java"))
                    .map(name -> name.replace(".java", "").replace(File.separatorChar, '.'))
                    .toList();
        }
    }

    private List<String> artifacts(String directories) throws IOException {
        return modules().stream()
                .filter(module -> module.isIn(directories))
                .map(Module::artifact)
                .toList();
    }

    private List<Module> modules() throws IOException {
        List<Module> modules = new ArrayList<>();
        for (String directory : values("module", pom("."))) {
            String pom = pom(directory);
            modules.add(
                    new Module(
                            directory,
                            values("artifactId", pom.substring(pom.indexOf("</parent>")))
                                    .getFirst(),
                            !values("maven.deploy.skip", pom).contains("true"),
                            groups(OURS, pom)));
        }
        return modules;
    }

    private String pom(String directory) throws IOException {
        return Files.readString(root.resolve(directory, "pom.xml"));
    }

    private static List<String> values(String element, String xml) {
        return groups(Pattern.compile("<" + element + ">([^<]+)<"), xml);
    }

    private static List<String> groups(Pattern pattern, String xml) {
        return pattern.matcher(xml).results().map(found -> found.group(1)).toList();
    }
}
