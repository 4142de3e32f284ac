package proglog.console;

import java.util.Map;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import proglog.observability.AdminServer;

/// The HTTP routes of the console. Thread-safe.
///
/// | path | |
/// |---|---|
/// | `/console` | the page |
/// | `/console/state` | the state now |
/// | `/console/events` | the state as it changes, as server-sent events |
/// | `/console/records` | reads records, and appends some |
/// | `/console/value`, `/console/download` | a value, and several records, as files |
/// | `/console/positions` | the positions of consumers |
/// | `/console/settings` | the settings of a node |
///
/// [PartitionRoutes], [TopicRoutes] and [GroupRoutes] have the other routes.
final class ConsoleRoutes {

    private static final String ROOT = "/console/";

    private final ClusterView view;
    private final PageFiles files;
    private final Map<String, Handler> data;
    private final Handler append;

    /// @param view the state of the cluster
    /// @param files the files of the page
    /// @param data what else can be read, by the end of its path
    /// @param append appends records
    ConsoleRoutes(ClusterView view, PageFiles files, Map<String, Handler> data, Handler append) {
        this.view = view;
        this.files = files;
        this.data = Map.copyOf(data);
        this.append = append;
    }

    /// Adds the routes to `admin`, behind `guard`.
    void addTo(AdminServer admin, Filter guard) {
        admin.route("/", _ -> Response.empty(303).with("location", "/console"));
        admin.route("/console", guard.before(this::page));
        admin.route(
                ROOT,
                methods(
                        guard,
                        request -> request.method().equals("POST") ? post(request) : get(request)));
    }

    /// `handler` for GET and POST, and the preflight of another console's page, behind `guard`.
    static Map<String, Handler> methods(Filter guard, Handler handler) {
        Handler options = guard.before(_ -> Response.empty(204).with("allow", "GET, HEAD, POST"));
        return Map.of(
                "GET", guard.before(handler), "POST", guard.before(handler), "OPTIONS", options);
    }

    /// The same for a path that can only be read. A request with a token has a preflight, too.
    static Map<String, Handler> reading(Filter guard, Handler handler) {
        Handler options = guard.before(_ -> Response.empty(204).with("allow", "GET, HEAD"));
        return Map.of("GET", guard.before(handler), "OPTIONS", options);
    }

    /// The response to a POST on a path that can only be read.
    static Response readOnly() {
        return Response.error(405, "this path allows GET, HEAD").with("allow", "GET, HEAD");
    }

    // Polls the peers first, because the page's policy must list the consoles it may call.
    private Response page(Request request) {
        Response looked = state();
        return looked.status() == 200 ? files.page() : looked;
    }

    private Response get(Request request) {
        String name = request.path().substring(ROOT.length());
        return name.equals("state")
                ? state()
                : data.getOrDefault(name, _ -> files.file(name)).handle(request);
    }

    private Response post(Request request) {
        return request.path().equals(ROOT + "records") ? append.handle(request) : readOnly();
    }

    private Response state() {
        try {
            return ConsoleJson.response(view.now());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Response.error(503, "the node is stopping");
        }
    }
}
