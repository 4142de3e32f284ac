package proglog.observability;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// Routes requests to handlers by path and method. Thread-safe: routes may be added at any time.
final class Routes implements Handler {

    private final ConcurrentSkipListMap<String, Map<String, Handler>> byPath =
            new ConcurrentSkipListMap<>();

    /// Adds handlers by method for `path`, and for all paths below it if it ends in `/`.
    void add(String path, Map<String, Handler> byMethod) {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("the path " + path + " does not start with /");
        }
        Map<String, Handler> handlers = new TreeMap<>(byMethod);
        Handler get = handlers.get("GET");
        if (get != null) {
            handlers.putIfAbsent("HEAD", get);
        }
        handlers.putIfAbsent("OPTIONS", _ -> Response.empty(204).with("allow", allowed(handlers)));
        byPath.put(path, handlers);
    }

    @Override
    public Response handle(Request request) {
        Map<String, Handler> byMethod = find(request.path());
        if (byMethod == null) {
            return Response.error(404, "there is nothing at this path");
        }
        Handler handler = byMethod.get(request.method());
        return handler == null
                ? Response.error(405, "this path allows " + allowed(byMethod))
                        .with("allow", allowed(byMethod))
                : handler.handle(request);
    }

    /// A page with a line for each path.
    Response index() {
        String paths = String.join("\n", byPath.keySet());
        return new Response(
                200, Map.of("content-type", "text/plain; charset=utf-8"), Bytes.utf8(paths + "\n"));
    }

    private @Nullable Map<String, Handler> find(String path) {
        Map<String, Handler> found = byPath.get(path);
        // From /a/b/c to /a/b/ to /a/, but not to /, which would match every path.
        int slash = path.lastIndexOf('/');
        while (found == null && slash > 0) {
            found = byPath.get(path.substring(0, slash + 1));
            slash = path.lastIndexOf('/', slash - 1);
        }
        return found;
    }

    private static String allowed(Map<String, Handler> byMethod) {
        return String.join(", ", byMethod.keySet());
    }
}
