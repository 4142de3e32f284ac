package proglog.kafkasuites;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafkasuites.Result.Outcome.BROKEN;
import static proglog.kafkasuites.Result.Outcome.FAILED;
import static proglog.kafkasuites.Result.Outcome.PASSED;
import static proglog.kafkasuites.Result.Outcome.SKIPPED;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.kafkasuites.Result.Outcome;

final class VerdictTest {

    private static final TestMethod COMMIT =
            new TestMethod("groups", "GroupTest.commit", "1", false);
    private static final TestMethod JOIN = new TestMethod("groups", "GroupTest.join", "2", false);
    private static final TestMethod LIST = new TestMethod("tools", "ToolTest.list", "3", false);

    @Test
    void acceptsARunInWhichExactlyTheListedTestsFail() {
        assertThat(
                        listing("GroupTest.commit")
                                .ofRun(
                                        List.of(COMMIT, JOIN),
                                        List.of(
                                                ended("GroupTest.commit[1]", FAILED),
                                                ended("GroupTest.commit[2]", FAILED),
                                                ended("GroupTest.join", PASSED))))
                .isEmpty();
    }

    @Test
    void rejectsAFailureThatIsNotListed() {
        assertThat(
                        listing("GroupTest.commit[1]")
                                .ofRun(
                                        List.of(COMMIT),
                                        List.of(
                                                ended("GroupTest.commit[1]", FAILED),
                                                ended("GroupTest.commit[2]", FAILED))))
                .containsExactly("GroupTest.commit[2] failed: why");
    }

    @Test
    void anEntryDoesNotCoverAMethodWithALongerName() {
        assertThat(listing("GroupTest.commit").of(ended("GroupTest.commitAsync", FAILED)))
                .contains("GroupTest.commitAsync failed: why");
    }

    @Test
    void rejectsAListedTestThatDoesNotFail() {
        assertThat(
                        listing("GroupTest.commit")
                                .ofRun(
                                        List.of(COMMIT),
                                        List.of(
                                                ended("GroupTest.commit[1]", FAILED),
                                                ended("GroupTest.commit[2]", PASSED),
                                                ended("GroupTest.commit[3]", SKIPPED))))
                .containsExactly(
                        "GroupTest.commit[2] is listed, but passed",
                        "GroupTest.commit[3] is listed, but Kafka skips it");
    }

    @Test
    void rejectsAFailureAtAnotherLineThanTheListedOne() {
        Verdict verdict = listing("GroupTest.commit at GroupTest.java:7");

        assertThat(verdict.of(new Result("GroupTest.commit", FAILED, "why (GroupTest.java:7)")))
                .isEmpty();
        assertThat(verdict.of(new Result("GroupTest.commit", FAILED, "why (GroupTest.java:71)")))
                .contains("GroupTest.commit failed at another line: why (GroupTest.java:71)");
    }

    @Test
    void noEntryExcusesABrokenTest() {
        assertThat(listing("GroupTest.commit").of(ended("GroupTest.commit", BROKEN)))
                .contains("GroupTest.commit is broken: why");
    }

    @Test
    void rejectsAnEntryForAMethodThatDoesNotExist() {
        assertThat(listing("GroupTest.gone").ofList(List.of(COMMIT), new Manual(Set.of("quotas"))))
                .containsExactly("GroupTest.gone is listed, but no suite has such a test");
    }

    @Test
    void rejectsAnEntryForANumberThatDoesNotExist() {
        assertThat(
                        listing("GroupTest.commit[2]")
                                .ofRun(
                                        List.of(COMMIT),
                                        List.of(ended("GroupTest.commit[1]", PASSED))))
                .containsExactly("GroupTest.commit[2] is listed, but its method has no such test");
    }

    @Test
    void rejectsAnEntryWhoseRowTheManualLacks() {
        Verdict verdict = listing("GroupTest.commit");

        assertThat(verdict.ofList(List.of(COMMIT), new Manual(Set.of("quotas")))).isEmpty();
        assertThat(verdict.ofList(List.of(COMMIT), new Manual(Set.of("sessions"))))
                .containsExactly("the manual has no row 'quotas'");
    }

    @Test
    void rejectsAMethodWithoutAResultUnlessItIsListedAsNotRun() {
        List<TestMethod> chosen = List.of(COMMIT, JOIN);
        List<Result> results = List.of(ended("GroupTest.join", PASSED));

        assertThat(listing("GroupTest.commit").ofRun(chosen, results))
                .containsExactly("GroupTest.commit has no result");
        assertThat(listing("GroupTest.commit (not run)").ofRun(chosen, results)).isEmpty();
    }

    @Test
    void rejectsASuiteThatRanNoTest() {
        assertThat(
                        listing("GroupTest.commit (not run)")
                                .ofRun(
                                        List.of(COMMIT, JOIN, LIST),
                                        List.of(
                                                ended("GroupTest.join", SKIPPED),
                                                ended("ToolTest.list", PASSED))))
                .containsExactly("the suite groups ran no test");
    }

    @Test
    void ignoresTheEntriesOfMethodsThatWereNotChosen() {
        assertThat(
                        listing("GroupTest.commit[2]")
                                .ofRun(List.of(LIST), List.of(ended("ToolTest.list", PASSED))))
                .isEmpty();
    }

    private static Verdict listing(String entry) {
        return new Verdict(ExpectedFailures.parse(List.of("manual: quotas", "    " + entry)));
    }

    private static Result ended(String test, Outcome outcome) {
        return new Result(test, outcome, "why");
    }
}
