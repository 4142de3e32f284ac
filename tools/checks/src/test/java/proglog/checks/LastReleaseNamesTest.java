package proglog.checks;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each Java name that the last release shows to its users is still there. No program runs, so this
/// is the quick check after a rename.
@Tag("slow")
@Tag("external")
final class LastReleaseNamesTest {

    private static final List<String> MANUAL =
            List.of("README.md", "docs/{tutorial,guides,explanations,reference}/*.md");

    // The manual calls their methods without naming the types.
    private static final Set<String> RETURNED =
            Set.of(
                    "Topic",
                    "Logs",
                    "Requests",
                    "MessageProducer",
                    "MessageConsumer",
                    "StoredMessage");

    private static LastRelease release;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException, InterruptedException {
        release = LastRelease.unpack(folder);
    }

    @ParameterizedTest
    @MethodSource("proglog.checks.ReleasedProgram#all")
    void aProgramCompiles(ReleasedProgram program, @TempDir Path classes) throws IOException {
        program.compile(release, classes);

        assertThat(classes).isDirectoryRecursivelyContaining("glob:**.class");
    }

    // The manual also names types and methods that no example uses. A page does not say to which
    // type a method belongs, so the method counts for each of these types that has it.
    @Test
    void theTypesOfTheManualHaveTheirPackagesAndMethods() throws IOException {
        String manual = manual();
        Set<String> types = found("(?:`@?|new |import [a-z.]+)([A-Z]\\w+)[`.(;]", manual);
        Set<String> methods = found("[`.]([a-z]\\w*)[`(]", manual);
        Set<String> shown = new TreeSet<>();
        Set<String> present = new TreeSet<>();

        for (Path file : release.files(List.of("ch*/**src/main/**.java"))) {
            String name = file.getFileName().toString().replace(".java", "");
            String source =
                    types.contains(name) || RETURNED.contains(name) ? Files.readString(file) : "";
            if (source.contains("\npublic ")) {
                String type = found("(?m)^package (.+);", source).iterator().next() + "." + name;
                shown.add(type);
                publicMethods(source)
                        .filter(methods::contains)
                        .forEach(one -> shown.add(type + "#" + one));
                present.addAll(today(type));
            }
        }

        System.out.println(String.join("\n", shown));
        assertThat(shown).anyMatch(name -> name.contains("#"));
        assertThat(shown)
                .filteredOn(name -> !present.contains(name))
                .as("names that the last release's manual shows, and that are gone")
                .isEmpty();
    }

    private static String manual() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path page : release.files(MANUAL)) {
            text.append(Files.readString(page));
        }
        // The rest of this page explains the code, and offers nothing to programs.
        String architecture = Files.readString(release.root().resolve("docs/architecture.md"));
        return text + architecture.substring(architecture.indexOf("## Building on it"));
    }

    private static Stream<String> publicMethods(String source) {
        String modifier =
                source.matches("(?s).*\npublic (sealed )?@?interface .*")
                        ? "(?!private)\\w"
                        : "public ";
        return found("(?m)^ {4}" + modifier + "[^=(\n]* (\\w+)\\(", source).stream();
    }

    // The name of `type` and those of its public methods; nothing if it is gone.
    private static List<String> today(String type) {
        List<String> names = new ArrayList<>();
        try {
            Class<?> found =
                    Class.forName(type, false, LastReleaseNamesTest.class.getClassLoader());
            if (Modifier.isPublic(found.getModifiers())) {
                names.add(type);
            }
            Stream.of(found.getMethods())
                    .map(Method::getName)
                    .forEach(one -> names.add(type + "#" + one));
            return List.copyOf(names);
        } catch (ClassNotFoundException _) {
            return List.of();
        }
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(one -> one.group(1))
                .collect(toSet());
    }
}
