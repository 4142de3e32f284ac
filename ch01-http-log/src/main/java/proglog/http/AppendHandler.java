package proglog.http;

import java.time.Duration;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Deadline;

/// `POST /` with `{"record":{"value":"<base64>"}}`: appends the value and returns its offset.
final class AppendHandler implements Handler {

    /// How long a request waits for the log.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final CommitLog log;

    AppendHandler(CommitLog log) {
        this.log = log;
    }

    @Override
    public Response handle(Request request) {
        Bytes value = Json.value(request.body());
        long offset = append(value);
        return Response.json(200, Json.offset(offset));
    }

    // The log may have a lower limit for values than the server has for bodies.
    private long append(Bytes value) {
        try {
            return log.append(Batch.of(value), Deadline.after(TIMEOUT)).first();
        } catch (IllegalArgumentException tooLarge) {
            throw new RefusedException(413, String.valueOf(tooLarge.getMessage()));
        }
    }
}
