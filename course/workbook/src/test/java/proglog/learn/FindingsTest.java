package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which failure a reader is told, and how much of it.
final class FindingsTest {

    private static final String STORY = "a\n\nb\nc\nd\ne\nf\ng\nh\ni\nj";

    @Test
    void tellAStoryAsAWholeAndFirst(@TempDir Path root) throws IOException {
        Stage stage = Stage.called(ToyStages.in(root).course, "sum");
        List<Result> results =
                List.of(
                        failed("addsTwoNumbers", "java.lang.AssertionError", "4 is not 5"),
                        failed("survivesACrash", "proglog.course.Story", STORY));

        List<String> told =
                new Findings(
                                stage,
                                new TestProcess.Outcome(results, List.of(), Optional.empty(), root))
                        .firstFailure();

        assertThat(String.join("\n", told))
                .startsWith("FAILED  survives a crash\n" + STORY + "\nalso    adds two numbers");
    }

    private static Result failed(String test, String type, String message) {
        return new Result(
                "stages",
                "mylog.toy.Stage3aTest",
                test,
                test + "()",
                Optional.of(new Result.Failure(type, message, List.of())));
    }
}
