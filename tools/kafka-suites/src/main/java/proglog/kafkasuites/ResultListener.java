package proglog.kafkasuites;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.kafkasuites.Result.Outcome;
import proglog.kafkasuites.standin.Stage;
import proglog.kafkasuites.standin.StartFailure;

/// Turns JUnit's events for one test method into results, and ends each test's nodes.
record ResultListener(String method, Consumer<Result> results) implements TestExecutionListener {

    private static final Logger logger = LoggerFactory.getLogger(ResultListener.class);
    private static final int MAX_CAUSES = 8;
    private static final int MAX_MESSAGE_LENGTH = 400;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            logger.info("{} begins: {}", name(test), test.getDisplayName());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (!reason.equals(Stage.DUPLICATE)) {
            results.accept(new Result(name(test), Outcome.SKIPPED, reason));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult end) {
        end.getThrowable().ifPresent(failure -> logger.error("{} failed", name(test), failure));
        List<Throwable> causes =
                Stream.iterate(
                                end.getThrowable().orElse(null),
                                Objects::nonNull,
                                Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .toList();
        boolean hasBegun =
                test.isTest() && causes.stream().noneMatch(StartFailure.class::isInstance);
        Outcome outcome =
                switch (end.getStatus()) {
                    case SUCCESSFUL -> Outcome.PASSED;
                    case ABORTED -> Outcome.SKIPPED;
                    case FAILED -> hasBegun ? Outcome.FAILED : Outcome.BROKEN;
                };
        if (test.isTest() || outcome != Outcome.PASSED) {
            results.accept(new Result(name(test), outcome, describe(causes)));
        }
        Stage.clear(); // last, because JUnit swallows a listener's exception
    }

    private String name(TestIdentifier test) {
        UniqueId.Segment last = test.getUniqueIdObject().getLastSegment();
        return last.getType().equals("test-template-invocation")
                ? "%s[%s]".formatted(method, last.getValue().substring(1))
                : method;
    }

    private static String describe(List<Throwable> causes) {
        String line =
                causes.stream()
                        .flatMap(cause -> Stream.of(cause.getStackTrace()))
                        .filter(frame -> String.valueOf(frame.getFileName()).contains("Test."))
                        .map(frame ->
                                " (%s:%s)".formatted(frame.getFileName(), frame.getLineNumber()))
                        .findFirst()
                        .orElse("");
        return causes.stream()
                .map(cause -> cause.getClass().getSimpleName() + ": " + cause.getMessage())
                .map(text -> text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH)))
                .collect(Collectors.joining(", caused by ", "", line));
    }
}
