package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SurvivorsTest {

    private static final String SURVIVOR = "Sum: changed conditional boundary: if (a < b) {";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir private Path root;

    @Test
    void failsForASurvivorThatIsNotListed() throws IOException {
        assertThat(compare("# It is gone.\nSum: negated *\n")).isFalse();

        assertThat(printed.toString(UTF_8))
                .contains(SURVIVOR, "Sum.java:2", "no survivor this time: Sum: negated *")
                .contains("2 mutants, 0 survive and are harmless, 1 survive and are not in");
    }

    @Test
    void acceptsASurvivorOnlyWithAReason() throws IOException {
        assertThat(compare("# Equal numbers give the same.\n" + SURVIVOR)).isTrue();
        assertThat(compare("# Equal numbers give the same.\nSum: *: if (a < b) {")).isTrue();
        assertThatThrownBy(() -> compare(SURVIVOR)).hasMessageContaining("the reason");
    }

    private boolean compare(String list) throws IOException {
        Path report =
                Files.writeString(root.resolve("pit.xml"), mutant("KILLED") + mutant("SURVIVED"));
        ProjectFiles answer =
                ProjectFiles.NONE.with("src/main/java/mylog/toy/Sum.java", "\n    if (a < b) {\n");
        return Survivors.read(report, answer)
                .compare(
                        Files.writeString(root.resolve("3.txt"), list),
                        true,
                        new Chapter(3, root, root.resolve("ch03-toy")),
                        new PrintStream(printed, true, UTF_8));
    }

    private static String mutant(String status) {
        return """
        <mutation status='%s'><sourceFile>Sum.java</sourceFile>
        <mutatedClass>mylog.toy.Sum</mutatedClass><lineNumber>2</lineNumber>
        <description>changed conditional boundary</description></mutation>
        """
                .formatted(status);
    }
}
