package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// PIT selects classes by name, and the directories of a broker's module share one package. So the
/// module's POM lists the classes, and a new or renamed one must not drop out unnoticed.
@Tag("rule")
final class MutatedCoresTest {

    private static final Pattern LISTED = Pattern.compile("[>,]\\*\\.(\\w+)");

    @ParameterizedTest
    @CsvSource({
        "broker/topics, access decisions groups transactions",
        "broker/kafka, epochs groups permissions transactions"
    })
    void eachClassOfACoreIsMutatedOrExcludedByName(String directory, String cores)
            throws IOException {
        Path module = Repository.enclosing().root().resolve(directory);
        Path sources = module.resolve("src/main");
        List<String> listed =
                LISTED.matcher(Files.readString(module.resolve("pom.xml")))
                        .results()
                        .map(found -> found.group(1) + ".java")
                        .toList();

        assertThat(listed).as("the classes in the POM").isSubsetOf(files(sources));
        for (String core : cores.split(" ", -1)) {
            assertThat(listed)
                    .as("pit.classes and pit.excludedClasses")
                    .containsAll(files(sources.resolve(core)));
        }
    }

    private static List<String> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".java"))
                    .toList();
        }
    }
}
