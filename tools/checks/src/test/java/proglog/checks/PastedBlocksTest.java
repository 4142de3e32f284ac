package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The blocks that [PageRun] cannot run, because they need a cloud or a reader's own code, start
/// the same programs with the same arguments in bash and in zsh. So do the examples of the help
/// texts. Each program is a stand-in that notes its arguments, and `PATH` has no others.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the pages' commands are for bash and zsh")
@Tag("slow")
final class PastedBlocksTest {

    // It reads its input, so that no earlier program of a pipeline dies of SIGPIPE. It prints a
    // dot,
    // so that "$(./proglog jdk)/bin/java" is a stand-in too.
    private static final String STAND_IN =
            """
            #!/bin/sh
            trap '' PIPE
            call=${0##*/}
            for word; do call="$call [$word]"; done
            printf '%s\\n' "$call" >> "$HOME/calls"
            while read -r line; do :; done
            echo . 2> /dev/null
            """;
    private static final Pattern PROGRAM =
            Pattern.compile(
                    "(?m)(?:^|[|;&(]|\\bdo )\\s*(?:\\w+=\\S+(?: jdk\\))? +)*"
                            + "(\\.?/?\\w[\\w/-]*(?:\\.sh)?)(?=[\\s;)]|$)");
    private static final Pattern REDIRECTION = Pattern.compile("[<>] (?:~/)?(\\.?\\w[\\w./-]*)");

    @TempDir private Path scratch;

    @BeforeAll
    static void needZsh(@TempDir Path folder) throws IOException, InterruptedException {
        List<String> search = List.of("sh", "-c", "command -v zsh");
        assumeTrue(
                "true".equals(System.getenv("REQUIRE_ZSH"))
                        || Outcome.of(folder, Map.of(), search).exitCode() == 0,
                "zsh is not installed");
    }

    @TestFactory
    Stream<DynamicTest> bothShellsMakeTheSameCalls() throws IOException {
        return Paste.all(Repository.enclosing()).stream()
                .filter(paste ->
                        List.of(Paste.Kind.BLOCK, Paste.Kind.EXAMPLE).contains(paste.kind()))
                .map(paste -> DynamicTest.dynamicTest(paste.place(), () -> compare(paste)));
    }

    private void compare(Paste paste) throws IOException, InterruptedException {
        List<String> inBash = calls(Shell.BASH, paste.text());
        if (!paste.text().matches("\\w+\\(\\) \\{.*}")) { // only defines a function
            assertThat(inBash).as("in bash%n%s%n", paste.text()).isNotEmpty();
        }
        assertThat(calls(Shell.ZSH, paste.text()))
                .as("in zsh%n%s%n", paste.text())
                .isEqualTo(inBash);
    }

    @Test
    void seesWhereTheShellsDiffer() throws IOException, InterruptedException {
        String commands = "both='a b'; ./learn $both # c\ncurl d?";

        assertThat(calls(Shell.BASH, commands)).containsExactly("curl [d?]", "learn [a] [b]");
        assertThat(calls(Shell.ZSH, commands)).containsExactly("learn [a b] [#] [c]");
    }

    // Sorted, because the programs of a pipeline run at once.
    private List<String> calls(Shell shell, String commands)
            throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(scratch, shell.toString());
        Path calls = Files.createFile(home.resolve("calls"));
        installStandIn(home.resolve("bin/java"));
        for (MatchResult found : PROGRAM.matcher(commands).results().toList()) {
            String program = found.group(1);
            if (!program.startsWith("/")) {
                installStandIn(home.resolve(program.contains("/") ? program : "bin/" + program));
            }
        }
        for (MatchResult found : REDIRECTION.matcher(commands).results().toList()) {
            Path file = home.resolve(found.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, "");
        }
        try (ShellSession session =
                ShellSession.start(shell, home, Map.of("HOME", home.toString()))) {
            for (String command : List.of("PATH=$HOME/bin", commands + "\nwait")) {
                session.run(new Step(1, command, new ExpectedOutput(List.of())));
            }
        }
        return Files.readAllLines(calls).stream()
                .map(call -> call.replace(home.toString(), "~"))
                .sorted()
                .toList();
    }

    private static void installStandIn(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, STAND_IN);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
