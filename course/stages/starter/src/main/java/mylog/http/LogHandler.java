package mylog.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import proglog.course.Log;

/// Serves a log over HTTP and JSON. The lesson is `ch01-http-log/README.md`.
public final class LogHandler implements HttpHandler {

    private final Log log;

    public LogHandler(Log log) {
        this.log = log;
    }

    /// Handles one request: `POST /` appends a record, and `GET` reads one. The server calls this
    /// method on many threads at once.
    @Override
    public void handle(HttpExchange exchange) throws IOException {
        throw new UnsupportedOperationException("stage http");
    }
}
