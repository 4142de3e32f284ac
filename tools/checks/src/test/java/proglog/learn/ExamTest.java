package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// `./learn exam` as a reader runs it: right answers pass, and mistakes end in their stories.
final class ExamTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @TempDir private Path reader;

    static List<String> mistakes() {
        return Folders.list(ROOT.resolve("course/exam/mistakes")).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .toList();
    }

    private static Mistake mistake(String file) {
        return new Mistake(file, Chapter.read(ROOT.resolve("course/exam/mistakes", file)));
    }

    @ParameterizedTest
    @CsvSource({
        "exam --fast, is an unexpected argument",
        "exam --take --quick, is an unexpected argument",
        "exam --rungs --quick, is an unexpected argument",
        "exam --seed, --seed takes a number",
        "exam --seed x, --seed takes a number",
        "exam --second --no-score, --second adds to the scorecard",
        "exam, there is no project"
    })
    void rejectsWhatItCannotDoBeforeItBuilds(String command, String words) {
        assertThat(learn(2, command)).contains(words);
    }

    @Test
    @Tag("seconds")
    void needsANode() {
        learn(0, "new");

        assertThat(learn(2, "exam")).contains("your node of chapter 10");
        assertThat(learn(2, "exam --rungs")).contains("your node of chapter 10");
    }

    @Test
    @Tag("seconds")
    void theMistakesFitTheModelAnswer() {
        ProjectFiles model = new ExamCommand(project(), System.out).answers().model();

        assertThat(mistakes())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(mistake(file).in(model)).isNotEqualTo(model));
    }

    @Test
    @Tag("slow")
    @Tag("cluster")
    @Tag("minutes")
    @Timeout(2400)
    void theSecondAnswerPassesItsStagesAndTheExam() {
        takeTheModelAnswer();
        learn(0, "exam --take");
        for (String stage : List.of("9a", "9h", "9b", "9c", "10a", "10b", "10c")) {
            learn(0, "check " + stage);
        }

        assertThat(learn(0, "exam --second"))
                .containsSubsequence(
                        "14 of 14",
                        "PASSED",
                        "appends/s",
                        "\nyours ",
                        "\nmodel answer ",
                        "\nsecond answer ",
                        "\nproduction ",
                        "[x] Sync once",
                        "[x] Share an entry",
                        "[x] Fail over sooner");
        assertThat(project().workbook().progress().get(StageProgress.EXAM_PASSED)).isPresent();
        assertThat(project().folder().resolve("data/exam")).doesNotExist();
    }

    @Test
    @Tag("slow")
    @Tag("cluster")
    @Tag("minutes")
    @Timeout(1200)
    void theSecureNodePassesOnlyWithItsAcl() {
        takeTheModelAnswer();
        learn(0, "exam --take --secure");

        assertThat(learn(0, "exam --secure --quick"))
                .containsSubsequence(
                        "every node rejects", "PASSED", "those of 'production'", "[x] Sync once");

        String open =
                """
                in: SecureNode.java
                <<<<
                pod.acl()
                ====
                pod.acl() + "\\nnobody consume"
                >>>>
                """;
        new Mistake("lets nobody read", open).in(project().files()).writeTo(project().folder());
        assertThat(learn(1, "exam --secure --quick --no-score"))
                .contains("serves a client without permission");
    }

    @Test
    @Tag("slow")
    @Tag("cluster")
    @Tag("minutes")
    @Timeout(1200)
    void theProjectOfAnEarlierVersionPassesUnchanged() throws IOException {
        Path archive = Path.of("src/test/resources/proglog/learn/project-909aef46.zip");
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            Folders.copy(zip.getPath("/"), reader);
        }

        assertThat(learn(0, "exam --quick --no-score")).contains("PASSED");
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @Tag("slow")
    @Tag("cluster")
    @Tag("minutes")
    @Timeout(1200)
    void aMistakeEndsInItsStory(String file) {
        takeTheModelAnswer();
        mistake(file).in(project().files()).writeTo(project().folder());

        // This seed begins with the faults that these mistakes need, which saves minutes.
        assertThat(learn(1, "exam --no-score --seed 194"))
                .contains(mistake(file).words(), "./learn exam --seed 194 repeats");
        assertThat(project().workbook().progress().get(StageProgress.EXAM_PASSED)).isEmpty();
        assertThat(project().folder().resolve("data/exam/faults"))
                .isDirectoryContaining("glob:**history.txt")
                .isDirectoryContaining("glob:**a.log");
    }

    private void takeTheModelAnswer() {
        learn(0, "new");
        learn(0, "solution all --take");
    }

    private Project project() {
        return Project.of(new Workbook(new Course(ROOT, reader), InstantSource.system()));
    }

    private String learn(int exitCode, String command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        int code = Main.run(new Course(ROOT, reader), List.of(command.split(" ")), out, out);
        assertThat(code).as(printed.toString(UTF_8)).isEqualTo(exitCode);
        return printed.toString(UTF_8).replace("\r\n", "\n");
    }
}
