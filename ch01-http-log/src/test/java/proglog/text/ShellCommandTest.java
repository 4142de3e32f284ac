package proglog.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShellCommandTest {

    private static final ShellCommand DESCRIBE = ShellCommand.of("proglog topic describe");

    @Test
    void quotesEachWordThatAShellWouldChange() {
        assertThat(DESCRIBE.argument("bob's job").argument("a*").option("--addr", "$(b)").text())
                .contains("proglog topic describe 'bob'\\''s job' 'a*' --addr '$(b)'");
    }

    @Test
    void endsTheOptionsBeforeAnArgumentThatLooksLikeOne() {
        assertThat(DESCRIBE.argument("--help").option("--yes").text())
                .contains("proglog topic describe --yes -- --help");
    }

    @Test
    void writesAFileThatLooksLikeAnOptionWithItsDirectory() {
        assertThat(DESCRIBE.option("--certs", Path.of("-x")).text())
                .contains("proglog topic describe --certs ./-x");
    }

    @Test
    void offersNothingForAWordThatCannotBePasted() {
        List<ShellCommand> commands =
                List.of(
                        DESCRIBE.argument("a\nb").argument("c"),
                        DESCRIBE.argument("a\u001b[2K"),
                        DESCRIBE.option("--certs", "a\tb").option("--yes"),
                        DESCRIBE.option("--name", "--help"));

        assertThat(commands)
                .allSatisfy(command -> {
                    assertThat(command.hint("; see ")).isEmpty();
                    assertThat(command).hasToString("proglog topic describe ...");
                });
    }
}
