package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class ConsoleNotesTest {

    @Test
    void printsALineForEachDifferenceAndEachDrainingNode() {
        StringWriter text = new StringWriter();

        ConsoleNotes.parse(
                        """
                        {"nodes": [{"node": "c", "differences": ["one", "two"], "isDraining": false},
                                   {"node": "d", "differences": [], "isDraining": true}]}
                        """)
                .orElseThrow()
                .print(new PrintWriter(text));

        assertThat(text.toString().lines().map(line -> line.replaceFirst(": a rebalance.*", "")))
                .containsExactly("warning: one", "warning: two", "d is draining");
    }

    @Test
    void namesTheListenersWithoutTls() {
        StringWriter text = new StringWriter();

        ConsoleNotes.parse(
                        "{\"nodes\": [{\"node\": \"c\", \"unencryptedListeners\": [\"A://c:1\","
                                + " \"B://c:2\"]}]}")
                .orElseThrow()
                .print(new PrintWriter(text));

        assertThat(text.toString().lines())
                .containsExactly(
                        "c serves Kafka's clients without encryption on A://c:1 and B://c:2");
    }

    @Test
    void warnsOfANodeThatCannotBeReached() {
        StringWriter text = new StringWriter();

        ConsoleNotes.parse(
                        """
                        {"nodes": [{"node": "c"}],
                         "warnings": {"c": {"unreachable": "cannot be reached", "overloaded": "is"}}}
                        """)
                .orElseThrow()
                .print(new PrintWriter(text));

        assertThat(text.toString().lines()).containsExactly("warning: c cannot be reached");
    }

    @Test
    void ignoresAPageThatIsNoJson() {
        assertThat(ConsoleNotes.parse("<html>")).isEmpty();
    }
}
