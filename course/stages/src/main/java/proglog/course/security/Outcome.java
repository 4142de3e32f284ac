package proglog.course.security;

import io.grpc.Status;
import java.util.Optional;

/// What became of one call.
///
/// @param status what the client got
/// @param reachedService whether the server started the service's method
/// @param subject the subject of the client's certificate, as the service saw it
record Outcome(Status status, boolean reachedService, Optional<String> subject) {

    /// As a step of a story, with the innermost cause: that is where TLS says what it rejected.
    @Override
    public String toString() {
        if (status.isOk()) {
            return reachedService
                    ? "The service answers the call."
                    : "The call ends as OK, but not by the service.";
        }
        String reason = status.getDescription();
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            reason = cause.getMessage() == null ? reason : cause.getMessage();
        }
        return "The call %sends as %s%s"
                .formatted(
                        reachedService ? "reaches the service, and " : "",
                        status.getCode(),
                        reason == null ? "." : ": " + shortened(reason));
    }

    private static String shortened(String reason) {
        String line = reason.lines().findFirst().orElse("");
        return line.length() <= 160 ? line : line.substring(0, 160) + "...";
    }
}
