package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Scripts that were written for the last release find their commands and options.
final class ReleasedCommandsTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/commands.txt");

    @Test
    void hasEveryCommandAndOptionThatWasReleased() throws IOException {
        assertThat(commands()).containsAll(Files.readAllLines(RELEASED));
    }

    /// Writes the list for a release.
    static void main() throws IOException {
        Files.write(RELEASED, commands());
    }

    private static Set<String> commands() {
        Set<String> commands = new TreeSet<>();
        addCommands("", Main.commandLine(CommandContext.system()), commands);
        return commands;
    }

    private static void addCommands(String name, CommandLine line, Set<String> commands) {
        line.getCommandSpec().optionsMap().keySet().forEach(option -> commands.add(name + option));
        line.getSubcommands()
                .forEach((command, its) -> {
                    commands.add(name + command);
                    addCommands(name + command + " ", its, commands);
                });
    }
}
