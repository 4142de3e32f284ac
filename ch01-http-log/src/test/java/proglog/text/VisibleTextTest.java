package proglog.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class VisibleTextTest {

    @Test
    void aLineNeitherEndsNorControlsATerminal() {
        assertThat(VisibleText.line("ä \"b\"\n\033[2J")).isEqualTo("ä \"b\"\\u{a}\\u{1b}[2J");
    }

    static List<Case> cases() {
        return List.of(
                new Case("root", "root"),
                new Case("J\u00fcrgen \u6771", "J\u00fcrgen \u6771"),
                new Case("a\nINFO\tb", "a\\u{a}INFO\\u{9}b"),
                new Case("\u001b[31m", "\\u{1b}[31m"),
                new Case("a\u202eb", "a\\u{202e}b"),
                new Case("a\u2028b", "a\\u{2028}b"),
                new Case("\ud800", "\\u{d800}"),
                new Case("a\"b\\c", "a\\\"b\\\\c"));
    }

    record Case(String text, String shown) {}

    @ParameterizedTest
    @MethodSource("cases")
    void showsWhatIsVisibleAndEscapesTheRest(Case text) {
        assertThat(VisibleText.escape(text.text())).isEqualTo(text.shown());
        assertThat(VisibleText.brief(text.text())).isEqualTo(text.shown());
    }

    @Test
    void aBriefTextEndsAfter512WholeCharacters() {
        String longest = Character.toString(0x1F600).repeat(512);

        assertThat(VisibleText.brief(longest)).isEqualTo(longest);
        assertThat(VisibleText.brief(longest + "x")).isEqualTo(longest + "...");
    }

    @Test
    void aLiteralTellsALineFeedFromABackslashBeforeAnN() {
        assertThat(VisibleText.literal("\n\\n\t\"\r")).isEqualTo("\\n\\\\n\\t\\\"\\u{d}");
    }
}
