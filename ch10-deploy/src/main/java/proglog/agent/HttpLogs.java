package proglog.agent;

import io.grpc.Channel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.ConfirmedOffsets;
import proglog.Deadline;
import proglog.grpc.RemoteLog;
import proglog.http.Handler;
import proglog.http.LogRoutes;
import proglog.http.Request;
import proglog.http.Response;
import proglog.observability.AdminServer;
import proglog.topics.TopicServer;

/// Chapter 1's routes on the admin port: at `/` for the default log, and below `/logs/NAME` for a
/// named one. They read only committed records, except below `/logs/NAME/read_uncommitted`.
/// Thread-safe.
record HttpLogs(CommitLog defaultLog, TopicServer logs) {

    private static final String LOGS = "/logs/";
    // Not a parameter, which an earlier version would ignore.
    private static final Pattern ISOLATION = Pattern.compile("^/read_(un)?committed(?=/records/)");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    void addTo(AdminServer admin) {
        Handler root = guarded(this::root);
        Handler named = guarded(this::named);
        admin.route("/", Map.of("GET", root, "POST", root))
                .route("/records/", guarded(request -> respond(defaultLog, request)))
                .route(LOGS, Map.of("GET", named, "POST", named));
    }

    // Any web page can make a browser post a form here, with the browser's certificate.
    private static Handler guarded(Handler handler) {
        return request -> {
            try {
                return request.header("origin").isEmpty()
                        ? handler.handle(request)
                        : Response.error(403, "a web page may not use this path; see /console");
            } catch (CommitLogException _) {
                return Response.error(503, "the log is unavailable; nothing was appended");
            }
        };
    }

    private Response root(Request request) {
        boolean asksNothing =
                !request.method().equals("POST")
                        && !request.query().containsKey("offset")
                        && request.body().isEmpty();
        return asksNothing
                ? Response.empty(303).with("location", "/console")
                : respond(defaultLog, request);
    }

    private Response named(Request request) {
        String[] parts = request.path().substring(LOGS.length()).split("/", 2);
        Optional<Channel> replica = logs.channel(parts[0], true, Deadline.after(TIMEOUT));
        if (replica.isEmpty()) {
            return Response.error(404, "there is no such log; see proglog log list");
        }
        String path = parts.length == 1 ? "/" : "/" + parts[1];
        boolean readsCommitted =
                !request.method().equals("POST") && !path.startsWith("/read_uncommitted/");
        try (CommitLog log =
                new RemoteLog(
                        readsCommitted
                                ? TopicServer.readCommitted(replica.get())
                                : replica.get())) {
            return respond(
                    TopicServer.plain(log),
                    new Request(
                            request.method(),
                            ISOLATION.matcher(path).replaceFirst(""),
                            request.query(),
                            request.headers(),
                            request.body(),
                            request.caller()));
        }
    }

    // A follower may lack the record that it has just acknowledged for the leader.
    private static Response respond(CommitLog log, Request request) {
        Handler routes = new LogRoutes(log);
        Response first = routes.handle(request);
        if (first.status() != 404) {
            return first;
        }
        var _ = ConfirmedOffsets.of(log, Deadline.after(TIMEOUT));
        return routes.handle(request);
    }
}
