package proglog.http;

/// Responds to requests. Thread-safe.
///
/// Each request has its own virtual thread, so a handler may block. When the server stops and the
/// handler takes too long, its thread is interrupted.
@FunctionalInterface
public interface Handler {

    /// Returns the response to `request`. An exception is logged, and the client gets a 500 without
    /// details.
    Response handle(Request request);
}
