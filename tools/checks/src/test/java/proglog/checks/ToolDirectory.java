package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// Programs for tests of the launchers: some of this system's, and JDKs that only say how they were
/// called. Immutable.
record ToolDirectory(Path folder) {

    /// A folder for `PATH` with these programs of the system and nothing else.
    String path(String... tools) throws IOException {
        Path programs = Files.createDirectories(folder.resolve("tools"));
        for (String tool : tools) {
            Path link = programs.resolve(tool);
            if (!Files.exists(link)) {
                Files.createSymbolicLink(link, onPath(tool));
            }
        }
        return programs.toString();
    }

    /// Where the system has `tool`.
    static Path onPath(String tool) {
        return Arrays.stream(System.getenv("PATH").split(":"))
                .map(place -> Path.of(place, tool))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }

    /// The home of a JDK of this version, whose programs print their arguments and exit with 7.
    Path jdk(String name, String version) throws IOException {
        Path home = folder.resolve(name);
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"%s\"\n".formatted(version));
        program(home.resolve("bin/javac"), "#!/bin/sh\n");
        java(home, "for word in \"$@\"; do echo \"<$word>\"; done; exit 7");
        return home;
    }

    /// Makes the `java` of `jdk` run `commands` in place of any program but the launcher.
    static void java(Path jdk, String commands) throws IOException {
        program(
                jdk.resolve("bin/java"),
                """
                #!/bin/sh
                case $* in *proglog.launcher.* | */Boot.java*) exec '%s/bin/java' "$@" ;; esac
                %s
                """
                        .formatted(System.getProperty("java.home"), commands));
    }

    /// The launcher's classes, as Maven has compiled them.
    static Path launcherClasses() {
        return Repository.enclosing().root().resolve("tools/launcher/target/classes");
    }

    static void program(Path file, String text) throws IOException {
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
