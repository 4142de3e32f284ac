package proglog.console;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.http.Request;
import proglog.http.Response;
import proglog.topics.catalogue.RejectionReason;
import tools.jackson.databind.JsonNode;

/// `POST /console/records`: appends what the page's form has. Thread-safe.
record AppendRoute(CommitLog log) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_COPIES = 10_000;

    /// @param first offset of the first record
    /// @param next one past the offset of the last record
    /// @param micros duration of the append
    private record Appended(long first, long next, long micros) {}

    /// `{"value":"<text>","copies":<n>}`: appends `n` copies of the text in one batch, once for
    /// each [AppendId].
    Response append(Request request) {
        return LogResponses.explained(this::appendForm).handle(request);
    }

    private Response appendForm(Request request) {
        if (!ConsoleJson.isSentBy(request)) {
            return ConsoleJson.unsupportedType();
        }
        Optional<JsonNode> body = ConsoleJson.object(request.body());
        if (body.isEmpty()) {
            return Response.error(
                    400, "the body must be a valid JSON object, such as {\"value\":\"text\"}");
        }
        JsonNode value = body.get().path("value");
        int copies = copies(body.get().path("copies"));
        if (!value.isString() || copies < 1 || copies > MAX_COPIES) {
            return Response.error(
                    400,
                    "value must be a string, and copies a number from 1 to %s"
                            .formatted(MAX_COPIES));
        }
        Batch batch =
                new Batch(
                        Collections.nCopies(copies, Bytes.utf8(value.asString())),
                        AppendId.of(request));
        try {
            return LogResponses.json(() -> append(batch));
        } catch (IllegalArgumentException rejected) {
            boolean isInvalid = RejectionReason.INVALID_RECORD.caused(rejected);
            return Response.error(isInvalid ? 400 : 413, String.valueOf(rejected.getMessage()));
        }
    }

    // 0 for what is no whole number: Jackson would round it, or take the default.
    private static int copies(JsonNode given) {
        return given.isMissingNode() ? 1 : given.isInt() ? given.intValue() : 0;
    }

    private Appended append(Batch batch) {
        long begun = System.nanoTime();
        OffsetRange offsets = log.append(batch, Deadline.after(TIMEOUT));
        return new Appended(offsets.first(), offsets.next(), (System.nanoTime() - begun) / 1000);
    }
}
