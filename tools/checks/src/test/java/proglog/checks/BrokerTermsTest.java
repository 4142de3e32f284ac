package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The broker's code and tests use the terms of `docs/development/style.md`.
@Tag("rule")
final class BrokerTermsTest {

    private static final Pattern OLD_WORD =
            Pattern.compile(
                    "(?i:named\\s+log|answer)|\\b(?:LogState|CopyState|CopyReport)\\b"
                            + "|\\b(?:PartitionEntry|LogInfo|Partition)>? logs?\\b"
                            + "|\\b(?:Copy|Replica)\\w*>? cop(?:y|ies)\\b|\\bcopy ->");

    @Test
    void theBrokerSaysPartitionReplicaAndResponse() throws IOException {
        Repository repository = Repository.enclosing();
        List<Path> sources =
                repository.files().stream()
                        .filter(file -> repository.name(file).matches("broker/\\w+/src/.*\\.java"))
                        .toList();

        assertThat(sources).isNotEmpty();
        for (Path file : sources) {
            assertThat(oldWords(Files.readString(file)))
                    .as("%s: see the terms in docs/development/style.md", file)
                    .isEmpty();
        }
    }

    @Test
    void findsAPartitionThatIsCalledALogAndAReplicaThatIsCalledACopy() {
        assertThat(oldWords("PartitionEntry log, List<ReplicaEntry> copies, ReplicatedLog log"))
                .containsExactly("PartitionEntry log", "ReplicaEntry> copies");
    }

    private static List<String> oldWords(String source) {
        return OLD_WORD.matcher(source).results().map(MatchResult::group).toList();
    }
}
