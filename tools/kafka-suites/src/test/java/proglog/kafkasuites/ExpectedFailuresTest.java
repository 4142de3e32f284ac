package proglog.kafkasuites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.kafkasuites.ExpectedFailures.Difference;
import proglog.kafkasuites.ExpectedFailures.Entry;
import proglog.kafkasuites.ExpectedFailures.Internals;

final class ExpectedFailuresTest {

    @Test
    void givesEachTestTheReasonAboveIt() {
        String file =
                """
                # a comment
                manual: quotas
                    # another
                    A.one[2] at A.java:7

                internals: the log's files
                    A.two (not run)
                """;

        assertThat(ExpectedFailures.parse(file.lines().toList()).entries())
                .containsExactly(
                        new Entry("A.one[2]", new Difference("quotas"), "A.java:7", true),
                        new Entry("A.two", new Internals("the log's files"), "", false));
    }

    @ParameterizedTest
    @CsvSource({
        "' A.one', has no heading",
        "'flaky; A.one', is no reason",
        "'internals: ; A.one', is no reason",
        "'manual: quotas', has no indented line",
        "'manual: quotas; A.one; A.one', is listed twice",
        "'manual: quotas; A.one[1]; A.one', is listed twice",
        "'manual: quotas; A.one[1] (not run)', only a whole method"
    })
    void rejectsAFaultyFile(String lines, String complaint) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExpectedFailures.parse(lines.replace(';', '\n').lines().toList()))
                .withMessageContaining(complaint);
    }
}
