package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CheckTickerTest {

    private static String printed(boolean isTerminal) {
        var bytes = new ByteArrayOutputStream();
        try (var ticker = new CheckTicker(new PrintStream(bytes, false, UTF_8), isTerminal)) {
            ticker.see(Duration.ofSeconds(7), List.of("begin\ta", "ok\ta", "begin\tb"));
        }
        return bytes.toString(UTF_8);
    }

    @Test
    void countsThePassedChecksAndErasesItsLine() {
        assertThat(printed(true)).matches("\rchecking: 1 passed in 7 s \\.{3}\r {30,}\r");
    }

    @Test
    void printsNothingIntoAPipe() {
        assertThat(printed(false)).isEmpty();
    }
}
