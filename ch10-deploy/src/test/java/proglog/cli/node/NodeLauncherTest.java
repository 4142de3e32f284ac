package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Terminal;

/// How a node's process is started.
final class NodeLauncherTest {

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    @TempDir private Path folder;

    @Test
    void aNodeHasItsSettingsFromAFile() {
        LocalNode node = new LocalNode(folder, 1, 9410);
        NodeLauncher launcher =
                new NodeLauncher(
                        Path.of("java"), List.of(Path.of("flags")), "classes", Optional.empty());

        assertThat(ofJava(launcher.command(node, "t")))
                .containsExactly(
                        "java",
                        "@flags",
                        "-Xmx512m",
                        "-Dproglog.ticket=t",
                        "-cp",
                        "classes",
                        "proglog.cli.Main",
                        "serve",
                        "--config-file",
                        node.settings().toString());
    }

    @Test
    void aNodeStartsFromACacheIfThereIsOne() throws IOException {
        Path cache = folder.resolve("cache");
        Files.createFile(folder.resolve("jvm.flags"));
        Map<String, String> environment =
                Map.of("PROGLOG_HOME", folder.toString(), "PROGLOG_CACHE", cache.toString());

        assertThat(NodeLauncher.of(context(environment)).cache()).isEmpty();

        Files.createFile(cache);
        NodeLauncher launcher = NodeLauncher.of(context(environment));

        assertThat(launcher.cache()).contains(cache);
        assertThat(launcher.command(new LocalNode(folder, 0, 9400), "t"))
                .containsSequence("-XX:AOTCache=" + cache, "-Xlog:aot=off,cds=off:stderr");
    }

    @Test
    void aNodeFindsItsClassesFromItsOwnFolder() throws IOException {
        Files.createFile(folder.resolve("jvm.flags"));

        NodeLauncher launcher = NodeLauncher.of(context(Map.of("PROGLOG_HOME", folder.toString())));

        assertThat(launcher.flags()).containsExactly(folder.resolve("jvm.flags"));
        assertThat(launcher.classPath().split(File.pathSeparator))
                .isNotEmpty()
                .allMatch(place -> Path.of(place).isAbsolute());
    }

    @Test
    void aNodeGetsTheFlagsThatTheLauncherChoseForThisSystem() throws IOException {
        Path flags = Files.createFile(folder.resolve("jvm.flags"));
        Map<String, String> environment =
                Map.of("PROGLOG_HOME", folder.toString(), "PROGLOG_SYSTEM_FLAGS", "linux.flags");

        assertThat(
                        NodeLauncher.of(context(environment))
                                .command(new LocalNode(folder, 0, 9400), "t"))
                .containsSequence("@" + flags, "@linux.flags");
    }

    @Test
    void nothingStartsWithoutTheFlags() {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(
                        () -> NodeLauncher.of(context(Map.of("PROGLOG_HOME", folder.toString()))))
                .withMessageStartingWith("no file " + folder.resolve("jvm.flags"));
    }

    // Without the command that protects nodes from Ctrl-C.
    private static List<String> ofJava(List<String> command) {
        return Files.isExecutable(SETSID) ? command.subList(1, command.size()) : command;
    }

    private static CommandContext context(Map<String, String> environment) {
        return new CommandContext(
                new HashMap<>(environment),
                new Terminal(new ByteArrayInputStream(new byte[0]), new ByteArrayOutputStream()));
    }
}
