package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each rung of the exam is met by its idea, and by no shortcut.
@Tag("seconds")
@Timeout(300)
final class RungsTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern RUNG =
            Pattern.compile("\\[(.)] (\\D+?) +(\\d+) (.+); the limit is (\\d+)");

    @TempDir private static Path reader; // shared, so the proto file is compiled once

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ExamCommand exam =
            new ExamCommand(
                    Project.of(new Workbook(new Course(ROOT, reader), InstantSource.system())),
                    new PrintStream(printed, true, UTF_8));

    static List<Path> shortcuts() {
        return Folders.list(ROOT.resolve("course/exam/shortcuts"));
    }

    @Test
    void theSecondAnswerMeetsAllRungs() {
        assertRungsAndLesson(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @Tag("slow")
    void anEarlierAnswerMeetsOnlyTheRungsOfItsIdeas(int ideas) {
        assertRungsAndLesson(ideas);
    }

    private void assertRungsAndLesson(int ideas) {
        String lesson = Chapter.read(ROOT.resolve("ch10-deploy/exam/README.md"));

        List<MatchResult> rungs =
                RUNG.matcher(count(exam.answers().ladder().get(ideas), false, 0))
                        .results()
                        .toList();

        assertThat(column(rungs, 1, "")).isEqualTo("x".repeat(ideas) + " ".repeat(3 - ideas));
        assertThat(lesson).contains("| " + column(rungs, 3, " | ") + " |");
        for (MatchResult rung : rungs) {
            assertThat(lesson)
                    .containsSubsequence(
                            "### " + rung.group(2),
                            "The limit is " + rung.group(5) + " " + rung.group(4));
        }
    }

    @Test
    @Tag("slow")
    void theSecureNodeOfTheSecondAnswerMeetsAllRungs() {
        assertThat(count(exam.answers().second(), true, 0)).contains("[x]").doesNotContain("[ ]");
    }

    @Test
    void theShortcutsFitTheSecondAnswer() {
        ProjectFiles second = exam.answers().second();

        assertThat(shortcuts())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(shortcut(file).in(second)).isNotEqualTo(second));
    }

    @ParameterizedTest
    @MethodSource("shortcuts")
    @Tag("slow")
    void aShortcutMeetsNoRung(Path file) {
        assertThat(count(shortcut(file).in(exam.answers().second()), false, 1))
                .contains("No rung counts", shortcut(file).words())
                .doesNotContain("[x]");
    }

    private static Mistake shortcut(Path file) {
        return new Mistake(file.toString(), Chapter.read(file));
    }

    private static String column(List<MatchResult> rungs, int group, String between) {
        return String.join(between, rungs.stream().map(rung -> rung.group(group)).toList());
    }

    private String count(ProjectFiles answer, boolean isSecure, int exitCode) {
        int code = exam.countRungs(exam.compiled(answer), isSecure);
        assertThat(code).as(printed.toString(UTF_8)).isEqualTo(exitCode);
        return printed.toString(UTF_8);
    }
}
