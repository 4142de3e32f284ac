package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The commands of `docs/guides/three-machines.md` print what the page says, each on the machine
/// that is named above its block.
@EnabledOnOs(value = OS.LINUX, disabledReason = "the machines are network namespaces")
@Tag("cluster")
@Tag("minutes")
@Tag("slow")
final class ThreeMachinesTest {

    private static final Map<String, String> ADDRESSES =
            Map.of(
                    "On `a`:", "10.0.0.1",
                    "On `b`:", "10.0.0.2",
                    "On `c`:", "10.0.0.3",
                    "On `d`:", "10.0.0.4",
                    "On your computer:", "10.0.0.100");

    private final Path root = Repository.enclosing().root();

    @TempDir private Path scratch;

    @ParameterizedTest
    @MethodSource("proglog.checks.Shell#chosen")
    void printsWhatThePageSays(Shell shell) throws IOException, InterruptedException {
        assumeTrue(
                "true".equals(System.getenv("REQUIRE_NETNS")) || Machines.arePossible(scratch),
                "network namespaces need root and the program ip");
        MarkdownFile page = MarkdownFile.read(root.resolve("docs/guides/three-machines.md"));
        Path archive = archive();

        try (Machines machines = new Machines(scratch, shell)) {
            for (Map.Entry<String, String> machine : ADDRESSES.entrySet()) {
                Path home = machines.add(machine.getKey(), machine.getValue());
                Files.createLink(home.resolve(archive.getFileName()), archive);
            }
            for (CodeBlock block : page.blocks()) {
                if (block.language().equals("console")) {
                    run(page, block, machines);
                }
            }
        } finally {
            System.out.println(logs());
        }

        assertThat(logs())
                .as("one line for each change of state, none from inside the engine")
                .contains("is unreachable")
                .doesNotContain("\tat ", " Replicator - ");
    }

    private Path archive() throws IOException, InterruptedException {
        Path files = scratch.resolve("dist");
        String dist = root.resolve("ch10-deploy/packaging/downloads/build-downloads").toString();
        Outcome outcome =
                Outcome.of(scratch, Map.of(), List.of(dist, "--to", files.toString(), "tar"));
        assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(files, "*.tar.gz")) {
            return archives.iterator().next();
        }
    }

    private static void run(MarkdownFile page, CodeBlock block, Machines machines)
            throws IOException, InterruptedException {
        List<ShellSession> shells =
                machines.shells().entrySet().stream()
                        .filter(shell ->
                                List.of("Everywhere:", shell.getKey()).contains(block.above()))
                        .map(Map.Entry::getValue)
                        .toList();
        assertThat(shells).as("the machine of line %s", block.line()).isNotEmpty();
        for (ShellSession shell : shells) {
            for (Step step : Step.of(block)) {
                assertThat(step.difference(page, shell.run(step))).isEmpty();
            }
        }
    }

    private String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        for (String address : ADDRESSES.values()) {
            Path log = scratch.resolve(address).resolve("proglog/log");
            if (Files.exists(log)) {
                logs.append("== ").append(address).append('\n').append(Files.readString(log));
            }
        }
        return logs.toString();
    }
}
