package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `bin/proglog` of a distribution, unpacked in a folder with an odd name, with a Java that only
/// says how it was called.
@DisabledOnOs(OS.WINDOWS)
final class DistributionLauncherTest {

    @TempDir private Path scratch;
    private Path folder;
    private Path home;
    private Path java;

    @BeforeEach
    void unpack() throws IOException {
        Path real = Repository.enclosing().root();
        folder = scratch.toRealPath();
        home = folder.resolve("two words: a folder");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("lib"));
        Files.copy(
                real.resolve("ch10-deploy/packaging/downloads/proglog"),
                home.resolve("bin/proglog"));
        Files.copy(real.resolve("tools/launcher/launcher.sh"), home.resolve("lib/launcher.sh"));
        Files.copy(
                real.resolve("tools/launcher/launcher.flags"), home.resolve("lib/launcher.flags"));
        PageDirectory.copy(ToolDirectory.launcherClasses(), home.resolve("lib/launcher"));
        Files.writeString(home.resolve("usage.txt"), "how to use it\n");
        Files.writeString(home.resolve("version"), "1.2.3\n");
        for (String jar : List.of("another.jar", "ch01-http-log.jar")) {
            Files.createFile(home.resolve("lib").resolve(jar));
        }
        java = new ToolDirectory(folder).jdk("a java", "25.0.5");
    }

    @Test
    void givesJavaAClassPathWithoutTheColonOfItsFolder() throws Exception {
        List<String> words = proglog(Map.of("JAVA_HOME", java.toString()), "status", "a b", "*");

        String[] jars = words.get(words.indexOf("<-cp>") + 1).replaceAll("[<>]", "").split(":");
        assertThat(jars).hasSize(2).allMatch(jar -> Files.exists(Path.of(jar)));
        assertThat(Arrays.stream(jars).map(jar -> Path.of(jar).getFileName().toString()))
                .containsExactly("ch01-http-log.jar", "another.jar");
        assertThat(words).endsWith("<proglog.cli.Main>", "<status>", "<a b>", "<*>");
    }

    @Test
    void runsThroughALinkWithTheJavaInside() throws Exception {
        Path plain = Files.move(home, folder.resolve("two words"));
        Files.move(java, plain.resolve("runtime"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), plain.resolve("bin/proglog"));
        Path farther = Files.createSymbolicLink(folder.resolve("farther"), Path.of("link"));

        Outcome version = run(farther, Map.of("HOME", "", "LANG", "C"), "version");

        assertThat(link).isSymbolicLink();
        assertThat(version).isEqualTo(new Outcome(0, "proglog 1.2.3\nJava 25.0.5\n"));
    }

    @Test
    void hasOtherFlagsForANodeThatServes() throws Exception {
        Map<String, String> environment = Map.of("JAVA_HOME", java.toString(), "CI", "true");

        assertThat(proglog(environment, "serve")).first().asString().endsWith("/node.flags>");
        assertThat(proglog(environment, "status")).first().asString().endsWith("/jvm.flags>");
    }

    @Test
    void keepsTheOptimisingCompilerForACommandThatMovesRecords() throws Exception {
        Map<String, String> environment = Map.of("JAVA_HOME", java.toString());

        assertThat(proglog(environment, "status")).contains("<-XX:TieredStopAtLevel=1>");
        assertThat(proglog(environment, "backup")).doesNotContain("<-XX:TieredStopAtLevel=1>");
    }

    @Test
    void startsFromACacheThatItMadeOnce() throws Exception {
        ToolDirectory.java(
                java,
                """
                for word in "$@"; do
                    echo "<$word>"
                    case $word in -XX:AOTCacheOutput=*) touch "${word#*=}" ;; esac
                done
                """);
        Map<String, String> environment = Map.of("JAVA_HOME", java.toString(), "CI", "");

        assertThat(proglog(environment, "status")).noneMatch(word -> word.contains("AOTCache"));
        assertThat(proglog(environment, "up")).anyMatch(word -> word.contains("-XX:AOTCache="));
        assertThat(proglog(environment, "status")).anyMatch(word -> word.contains("-XX:AOTCache="));
    }

    @Test
    void saysWhatToDoWithoutAJava25() throws Exception {
        Path old = new ToolDirectory(folder).jdk("an old java", "21.0.9");

        Outcome outcome =
                run(home.resolve("bin/proglog"), Map.of("JAVA_HOME", old.toString()), "up");

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.printed())
                .startsWith("proglog: no Java 25 found. Install one, then try again:\n");
    }

    @Test
    void explainsItselfWithoutAnyJava() throws Exception {
        assertThat(run(home.resolve("bin/proglog"), Map.of()))
                .isEqualTo(new Outcome(0, "how to use it\n"));
    }

    private List<String> proglog(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        return run(home.resolve("bin/proglog"), environment, arguments).printed().lines().toList();
    }

    private Outcome run(Path program, Map<String, String> more, String... arguments)
            throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(more);
        environment.put("PROGLOG_JDKS", "");
        environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        String tools =
                "sh cat cksum dirname getent grep head id ln mkdir mv readlink sed touch tr uname";
        environment.put("PATH", new ToolDirectory(folder).path(tools.split(" ")));
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        return Outcome.of(folder, environment, command);
    }
}
