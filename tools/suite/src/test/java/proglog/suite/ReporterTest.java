package proglog.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReporterTest {

    @Test
    void namesTheRunningClassesWithoutATerminal() {
        Module module = new Module(Path.of("root"), "ch03-storage");
        List<TestClass> tests =
                Stream.of("a.ATest", "a.BTest", "a.CTest")
                        .map(name -> new TestClass(module, name, Set.of(), false))
                        .toList();
        var printed = new ByteArrayOutputStream();
        var reporter = new Reporter(new PrintStream(printed, true, UTF_8), false, tests);

        tests.forEach(reporter::begins);
        reporter.ended(
                new ClassResult(
                        tests.get(1), 7, List.of(), List.of(), Duration.ZERO, Duration.ZERO));
        reporter.tick();

        assertThat(printed.toString(UTF_8))
                .matches(
                        "\\d+:\\d\\d  1 of 3 classes, 7 tests passed, 0 failed: ch03 ATest, ch03"
                                + " CTest\\R");
    }
}
