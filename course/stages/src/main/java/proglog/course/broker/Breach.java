package proglog.course.broker;

import java.util.Arrays;

/// A broken rule, before it has its story. It is an error, so that it passes the reader's `catch`.
final class Breach extends AssertionError {

    private final String advice;

    Breach(String broken, String advice) {
        super(broken);
        this.advice = advice;
    }

    static void require(boolean holds, String broken, String advice) {
        if (!holds) {
            throw new Breach(broken, advice);
        }
    }

    /// The reader's code has thrown `failure`.
    static Breach of(String who, Throwable failure) {
        if (failure instanceof Breach breach) {
            return breach;
        }
        String place =
                Arrays.stream(failure.getStackTrace())
                        .filter(frame ->
                                frame.getClassName().startsWith("mylog.")
                                        && !frame.getClassName().contains(".Stage"))
                        .findFirst()
                        .map(frame ->
                                " in %s:%s".formatted(frame.getFileName(), frame.getLineNumber()))
                        .orElse("");
        Breach breach =
                new Breach(
                        "%s fails%s: %s".formatted(who, place, failure),
                        "What did that code expect? Any request can come twice, or late.");
        breach.initCause(failure);
        return breach;
    }

    String advice() {
        return advice;
    }

    /// Throws the exception of a starter's method, if that is the cause.
    void requireWritten() {
        if (getCause() instanceof UnsupportedOperationException blank
                && String.valueOf(blank.getMessage()).startsWith("stage ")) {
            throw blank;
        }
    }
}
