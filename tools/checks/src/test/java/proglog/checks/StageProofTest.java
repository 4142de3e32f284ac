package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.learn.StageProof;

/// The stages can be trusted, as far as [StageProof#briefly] shows.
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
@Tag("minutes")
@Tag("slow")
final class StageProofTest {

    private static final Path ROOT = Repository.enclosing().root();
    private static final int LONGEST = 8; // begins first, so that no thread is idle at the end

    static List<Integer> chapters() {
        return StageProof.chapters(ROOT).stream()
                .sorted(Comparator.comparing(chapter -> chapter != LONGEST))
                .toList();
    }

    @ParameterizedTest(name = "chapter {0}")
    @MethodSource("chapters")
    void canBeTrusted(int chapter) {
        List<String> problems = StageProof.briefly(ROOT, chapter);

        assertThat(problems).allMatch(problem -> problem.startsWith(StageProof.UNCHECKED));
        assumeTrue(problems.isEmpty(), problems::toString);
    }

    @Test
    void areThere() {
        assertThat(chapters()).contains(1, 11);
    }
}
