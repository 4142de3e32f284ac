package proglog.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ShellWordTest {

    @Test
    void leavesAPlainWordAsItIs() {
        assertThat(List.of("certs/a-1.pem", "CN=ann,O=shop", "10.0.0.1:8400"))
                .allSatisfy(word -> assertThat(ShellWord.of(word)).isEqualTo(word));
    }

    @Test
    void quotesWhatAShellWouldSplitOrExpand() {
        assertThat(List.of("", "my certs", "logs/*", "[::1]:8400", "=ann", "a!b", "#1", "~", "$a"))
                .allSatisfy(word -> assertThat(ShellWord.of(word)).isEqualTo("'" + word + "'"));
        assertThat(ShellWord.of("it's")).isEqualTo("'it'\\''s'");
    }
}
