package proglog.suite;

import java.time.Duration;
import java.util.List;

/// What came of a class of tests. Immutable.
///
/// @param processor time that its JVM and the processes it ended took meanwhile
/// @param skipped why tests were skipped, one reason each
record ClassResult(
        TestClass test,
        int passed,
        List<Failure> failures,
        List<String> skipped,
        Duration elapsed,
        Duration processor) {

    /// What the output of a class has before that of each test, and after that of one that failed;
    /// the test's name follows.
    static final String BEGINS = "== ";

    static final String FAILED = "== failed: ";

    /// A test that failed.
    ///
    /// @param reason the exception with its stack
    record Failure(String test, String reason) {

        /// What the test has printed, among all the `lines` of its class.
        List<String> printed(List<String> lines) {
            int end = lines.lastIndexOf(FAILED + test);
            int begin = lines.subList(0, Math.max(0, end)).lastIndexOf(BEGINS + test);
            return end < 0 ? lines : lines.subList(begin + 1, end);
        }
    }
}
