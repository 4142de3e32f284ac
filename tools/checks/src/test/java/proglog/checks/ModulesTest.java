package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the POMs say about the modules.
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
