package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A command that a message offers gets its variable words from `ShellCommand`.
@Tag("rule")
final class HintsRuleTest {

    private static final Pattern PRODUCT =
            Pattern.compile("(broker|ch\\d\\d).*/src/main/.*\\.java");

    // A command and its options, and then a placeholder, or the end of a literal and a +.
    private static final Pattern BY_HAND =
            Pattern.compile(
                    "proglog ((acl|certs|fault|log|topic|user) [a-z]+"
                            + "|backup|consume|groups|positions|produce|rebalance|restore|start"
                            + "|[a-z]+ --[-a-z]+)( --?[-a-z]+)*[ =]'?(%(\\d\\$)?s|\\{}|\"\\s*\\+)");

    private static List<String> byHand(String source) {
        String joined = source.replaceAll("\"\\s*\\+\\s*\"", "");
        return BY_HAND.matcher(joined).results().map(MatchResult::group).toList();
    }

    @Test
    void noMessageOfTheProductFormatsAWordIntoACommand() throws IOException {
        Repository repository = Repository.enclosing();
        List<String> found = new ArrayList<>();
        for (Path file : repository.files()) {
            String name = repository.name(file);
            if (PRODUCT.matcher(name).matches()) {
                byHand(Files.readString(file)).forEach(hint -> found.add(name + ": " + hint));
            }
        }

        assertThat(found).as("build these with proglog.text.ShellCommand").isEmpty();
    }

    @Test
    void findsEachWayToFormatAWord() {
        assertThat(
                        List.of(
                                "\"see proglog topic describe %1$s\"",
                                "\"run proglog\" + \" rebalance --without {}\"",
                                "\"./proglog positions --log \" + log"))
                .allSatisfy(source -> assertThat(byHand(source)).hasSize(1));
        assertThat(byHand("\"proglog servers lists %s nodes\"")).isEmpty();
    }
}
