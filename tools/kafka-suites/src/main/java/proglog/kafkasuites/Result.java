package proglog.kafkasuites;

/// How one test ended.
///
/// @param test the name of its method, and a number such as `[2]` if the method is several tests
/// @param detail one line that says why it did not pass
record Result(String test, Outcome outcome, String detail) {

    enum Outcome {
        PASSED,
        FAILED,
        /// Kafka has disabled the test.
        SKIPPED,
        /// The test got no nodes, did not end, or lost its JVM. No entry excuses that.
        BROKEN
    }

    static Result parse(String line) {
        String[] fields = line.split("\t", 3);
        return new Result(fields[0], Outcome.valueOf(fields[1]), fields[2]);
    }

    String line() {
        return test + "\t" + outcome + "\t" + detail.replaceAll("\\s+", " ");
    }
}
