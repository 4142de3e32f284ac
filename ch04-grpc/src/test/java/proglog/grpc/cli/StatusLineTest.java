package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class StatusLineTest {

    @Test
    void longWorkPrintsLinesWithoutATerminalAndOtherWorkNothing() {
        assertThat(shown(false, true).lines()).containsExactly("one", "two");
        assertThat(shown(false, false)).isEmpty();
    }

    @Test
    void aTerminalGetsOneLineThatIsCleared() {
        assertThat(shown(true, true)).isEqualTo("\r\033[Kone\r\033[Ktwo\r\033[K");
    }

    private static String shown(boolean isTerminal, boolean isLong) {
        StringWriter printed = new StringWriter();
        try (var line = new StatusLine(new PrintWriter(printed), isTerminal, isLong)) {
            line.show("one");
            line.show("two");
        }
        return printed.toString();
    }
}
