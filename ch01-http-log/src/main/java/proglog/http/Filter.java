package proglog.http;

/// Runs before a handler. It can inspect or change the request and the response, or respond itself.
/// Thread-safe.
@FunctionalInterface
public interface Filter {

    /// Returns the response to `request`, usually from `next.handle(request)`.
    Response apply(Request request, Handler next);

    /// A handler that applies this filter before `handler`.
    default Handler before(Handler handler) {
        return request -> apply(request, handler);
    }
}
