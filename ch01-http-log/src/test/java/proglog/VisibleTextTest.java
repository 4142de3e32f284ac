package proglog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class VisibleTextTest {

    @Test
    void aLineNeitherEndsNorControlsATerminal() {
        assertThat(VisibleText.line("ä \"b\"\n\033[2J")).isEqualTo("ä \"b\"\\u{a}\\u{1b}[2J");
    }

    @Test
    void aQuotedTextCannotEndItsQuotes() {
        StringBuilder text = new StringBuilder();

        "a\"\\\t".codePoints().forEach(character -> VisibleText.append(text, character));

        assertThat(text).hasToString("a\\\"\\\\\\u{9}");
    }
}
