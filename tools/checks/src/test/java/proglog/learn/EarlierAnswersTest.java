package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A directory in `chNN/stages` shows what its stage changes, and nothing else.
@Tag("rule")
final class EarlierAnswersTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private final Course course = new Course(ROOT, ROOT);
    private final Answers answers = new Answers(course);

    @Test
    void aStageStoresNoFileThatItLeavesUnchanged() {
        List<Stage> stages = course.stages().stream().filter(answers::isEarlier).toList();

        assertThat(stages).isNotEmpty().allSatisfy(this::assertNoCopies);
    }

    private void assertNoCopies(Stage stage) {
        ProjectFiles stored = answers.stored(stage);
        ProjectFiles copies = stored.unlike(stored.unlike(answers.inherited(stage)));

        assertThat(copies.texts().keySet())
                .as("delete these copies from %s", answers.folder(stage))
                .isEmpty();
    }
}
