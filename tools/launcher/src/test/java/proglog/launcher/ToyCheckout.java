package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A checkout whose modules are built and empty, and a user's machine around it.
final class ToyCheckout {

    private static final List<String> MODULES =
            List.of(
                    "ch03-storage",
                    "ch10-deploy",
                    "ch10-deploy/test-kit",
                    "ch10-deploy/kafka-test",
                    "ch10-deploy/kafka-dropin",
                    "tools/bom",
                    "tools/suite");

    final Path root;
    final Path home;
    final Map<String, String> variables = new HashMap<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    ToyCheckout(Path folder) throws IOException {
        root = folder.resolve("a checkout");
        home = folder.resolve("home");
        variables.put("PROGLOG_HOME", root.toString());
        variables.put("HOME", home.toString());
        variables.put("MAVEN_USER_HOME", home.resolve(".m2").toString());
        variables.put("MAVEN_ARGS", "-s " + write(home.resolve(".m2/settings.xml"), "<settings/>"));
        StringBuilder pom = new StringBuilder("<project>\n  <artifactId>parent</artifactId>\n");
        pom.append("  <version>1.0</version>\n<modules>\n");
        for (String module : MODULES) {
            pom.append("<module>%s</module>\n".formatted(module));
            String artifact = module.replaceFirst(".*/", "");
            write(
                    root.resolve(module, "pom.xml"),
                    "\n  <artifactId>%s</artifactId>".formatted(artifact));
            build(module);
        }
        write(root.resolve("pom.xml"), pom + "</modules>");
    }

    void build(String... modules) throws IOException {
        for (String module : modules) {
            Path built = write(root.resolve(module, "target/built"), "");
            Files.setLastModifiedTime(built, FileTime.from(Instant.now().plusSeconds(60)));
        }
    }

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    Machine on(String system) {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        return new Machine(system, Map.copyOf(variables), out, out);
    }

    String printed() {
        return printed.toString(UTF_8);
    }
}
