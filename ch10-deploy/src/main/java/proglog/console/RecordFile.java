package proglog.console;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.LogRecord;
import proglog.http.BodyStream;
import proglog.http.Response;

/// Records as a file that a browser saves. It holds one record at a time in memory. Immutable.
///
/// @param offsets the records, in their order in the file
/// @param layout what the file has for a record
record RecordFile(
        CommitLog log,
        ReadPermits permits,
        List<Long> offsets,
        Function<LogRecord, Iterable<Bytes>> layout) {

    private static final int MAX_VALUES_BYTES = 64 * 1024 * 1024;
    private static final int PIECE_BYTES = 256 * 1024;

    /// The file, or why there is none. The records are read twice: once the body has begun, the
    /// status cannot tell of a failure any more.
    Response response(String type, String name) {
        try (ReadPermits.Permit _ = permits.acquire()) {
            long bytes = 0;
            for (long offset : offsets) {
                bytes += log.read(offset).value().length();
                if (bytes > MAX_VALUES_BYTES) {
                    return Response.error(
                            413,
                            "these records are too large for one file: over 64 MiB; download fewer,"
                                    + " or use proglog consume");
                }
            }
        }
        // Values come from clients: a browser must save them, never show them as a page of this
        // site.
        return Response.stream(type, this::send)
                .with("content-disposition", "attachment; filename=\"" + name + "\"");
    }

    // An IOException cuts the connection, so that the browser takes no part for the whole.
    private void send(BodyStream.Sink sink) throws IOException {
        try {
            for (long offset : offsets) {
                try (ReadPermits.Permit _ = permits.acquire()) {
                    for (Bytes text : layout.apply(log.read(offset))) {
                        send(text, sink);
                    }
                }
            }
        } catch (CommitLogException failure) {
            throw new IOException("a record cannot be read any more", failure);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is stopping, or the client has stalled", stop);
        }
    }

    private void send(Bytes text, BodyStream.Sink sink) throws IOException, InterruptedException {
        for (int at = 0; at < text.length(); at += PIECE_BYTES) {
            permits.send(text.slice(at, Math.min(PIECE_BYTES, text.length() - at)), sink);
        }
    }
}
