package proglog.learn.runner;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Writes a line when a test begins, and another about what came of it. For many threads.
final class ResultLines implements TestExecutionListener {

    private static final int MOST_FRAMES = 60;
    private static final int MOST_CAUSES = 10;

    private final String trial;
    private final PrintWriter results;
    private final Runnable afterAFailure;

    ResultLines(String trial, PrintWriter results, Runnable afterAFailure) {
        this.trial = trial;
        this.results = results;
        this.afterAFailure = afterAFailure;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            write("begin", test, "");
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        boolean isFailed = result.getStatus() == TestExecutionResult.Status.FAILED;
        if (isFailed) {
            Throwable failure =
                    result.getThrowable().orElseGet(() -> new AssertionError("no reason given"));
            write("failed", test, "\t" + describe(failure));
            afterAFailure.run();
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            boolean isOptional = test.getTags().contains(TestTag.create("optional"));
            String reason = result.getThrowable().map(Throwable::getMessage).orElse("");
            write(isOptional ? "OPTIONAL" : "UNCHECKED", test, "\t" + flat(reason));
        } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
            write("ok", test, "");
        }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        for (String key : List.of("score", "unjudged", "warning")) {
            String text = entry.getKeyValuePairs().get(key);
            if (text != null) {
                write(key.toUpperCase(Locale.ROOT), test, "\t" + flat(text));
            }
        }
    }

    private synchronized void write(String what, TestIdentifier test, String more) {
        String inClass = test.getSource().map(ResultLines::inClass).orElse("");
        String method = test.getSource().map(ResultLines::method).orElse("");
        results.println(
                String.join("\t", what, trial, inClass, method, flat(test.getDisplayName()))
                        + more);
        results.flush();
    }

    private static String inClass(TestSource source) {
        return switch (source) {
            case MethodSource method -> method.getClassName();
            case ClassSource type -> type.getClassName();
            default -> "";
        };
    }

    private static String method(TestSource source) {
        return source instanceof MethodSource method ? method.getMethodName() : "";
    }

    private static String describe(Throwable failure) {
        List<Throwable> chain =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MOST_CAUSES)
                        .toList();
        // Causes first: that of a time-out says where the test was, that of a story what the
        // reader's code threw.
        String frames =
                chain.reversed().stream()
                        .flatMap(cause -> Arrays.stream(cause.getStackTrace()))
                        .filter(frame -> frame.getClassName().matches("(proglog|mylog)\\..*"))
                        .filter(frame -> frame.getLineNumber() > 0)
                        .limit(MOST_FRAMES)
                        .map(frame ->
                                "%s:%s:%s"
                                        .formatted(
                                                frame.getClassName(),
                                                frame.getFileName(),
                                                frame.getLineNumber()))
                        .collect(Collectors.joining("|"));
        return "%s\t%s\t%s"
                .formatted(
                        failure.getClass().getName(),
                        flat(message(failure, chain.getLast())),
                        frames);
    }

    private static String message(Throwable failure, Throwable cause) {
        String message = Objects.requireNonNullElse(failure.getMessage(), "");
        boolean isTold =
                cause.equals(failure)
                        || failure instanceof TimeoutException
                        || message.contains(cause.toString());
        return isTold ? message : message + "\ncaused by " + cause;
    }

    private static String flat(String text) {
        return text.replace("\r", "").replace("\n", "\u0001").replace("\t", "\u0002");
    }
}
