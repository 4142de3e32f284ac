package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;

/// The step from one voter to two, at the moment when only the first node has the new
/// configuration.
@Tag("seconds")
final class SecondVoterTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void theFirstNodeLeadsAgainAfterTheSecondHasHung(boolean restartsFirst, @TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, TestedEngine.JRAFT, "a")) {
            TestNode first = cluster.node("a");
            for (String text : List.of("one", "two")) { // the second snapshot releases the log
                cluster.append(text);
                TestNode.get(first.consensus().snapshot());
            }
            TestNode second = cluster.start("b");
            cluster.traffic("b").stopWhen(() -> first.consensus().nodes().size() == 2);
            Background.until(() -> {
                var _ = TestNode.failure(first.consensus().addVoter(second.node()));
                return !first.leads();
            });

            if (restartsFirst) {
                cluster.restart("a");
            }
            cluster.restart("b"); // it never gets the paused messages
            cluster.append("three");

            assertThat(cluster.agreeOn("three")).startsWith("one", "two");
        }
    }
}
