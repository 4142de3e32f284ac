package proglog.console;

import java.io.IOException;
import proglog.Bytes;
import proglog.http.BodyStream;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// `GET /console/events`: the state now and after each change, as server-sent events. Thread-safe.
record EventStream(StateBroadcaster broadcaster) implements Handler {

    /// Browsers reconnect after this many milliseconds.
    private static final Bytes BEGINNING = Bytes.utf8("retry: 1000\n\n");

    @Override
    public Response handle(Request request) {
        return Response.stream("text/event-stream", this::send);
    }

    private void send(BodyStream.Sink sink) throws IOException, InterruptedException {
        if (!broadcaster.addViewer()) {
            return; // too many viewers; the browser will reconnect
        }
        try {
            sink.send(BEGINNING);
            long seen = broadcaster.number(); // which may be stale, if there was no viewer before
            while (true) {
                StateBroadcaster.Update newer = broadcaster.awaitNewer(seen);
                sink.send(newer.state());
                seen = newer.number();
            }
        } finally {
            broadcaster.removeViewer();
        }
    }
}
