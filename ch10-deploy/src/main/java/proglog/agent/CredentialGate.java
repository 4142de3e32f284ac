package proglog.agent;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import proglog.console.HealthOutline;
import proglog.console.Sender;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// Finds the credential of a request on the admin port, and hands the request to `acl` if it has
/// one. A client's address is no credential, unless `admin-trust-local` is on. Immutable.
///
/// A request without a credential gets the console's static files, and the [HealthOutline].
record CredentialGate(AdminPlace place, Filter acl) implements Filter {

    private static final Set<String> HEALTH = Set.of("/health/live", "/health/ready");
    private static final Set<String> READING = Set.of("GET", "HEAD");
    private static final Pattern PAGE = Pattern.compile("/console(/[a-z-]+\\.(js|css|svg))?");

    @Override
    public Response apply(Request request, Handler next) {
        boolean reads = READING.contains(request.method());
        boolean isHealth = reads && HEALTH.contains(request.path());
        boolean isMetrics = reads && request.path().equals("/metrics");
        if ((isHealth || isMetrics) && mayMonitor(request)) {
            return next.handle(request);
        } else if (request.caller().certificate().isPresent()) {
            return acl.apply(request, next);
        } else if (isOfThePage(request)) {
            return next.handle(request);
        }
        Optional<Response> response = admitted(request).map(one -> acl.apply(one, next));
        return isHealth
                ? response.filter(one -> one.status() != 403)
                        .orElseGet(() -> HealthOutline.of(next.handle(request)))
                : response.orElseGet(() -> challenge(request));
    }

    private boolean mayMonitor(Request request) {
        return place.isOpen()
                || place.tokens().metrics().filter(one -> one.isIn(request)).isPresent();
    }

    private Optional<Request> admitted(Request request) {
        if (place.tokens().admin().filter(one -> one.isIn(request)).isPresent()) {
            return Optional.of(Sender.ofToken(request, place.tokens().principal()));
        }
        return Optional.of(request)
                .filter(one -> place.trustsLocalUsers() && one.caller().isLocal());
    }

    // A browser sends no token with a page's files, and none with a preflight.
    private static boolean isOfThePage(Request request) {
        String path = request.path();
        if (request.method().equals("OPTIONS")) {
            return path.startsWith("/console/");
        }
        boolean isRedirect =
                path.equals("/") && request.query().isEmpty() && request.body().isEmpty();
        return READING.contains(request.method()) && (isRedirect || PAGE.matcher(path).matches());
    }

    private static Response challenge(Request request) {
        String reason =
                request.header("authorization").isEmpty()
                        ? "this request needs https and a client's certificate, or the node's token"
                                + " in the header Authorization: Bearer; a local cluster has it in"
                                + " the file console-token"
                        : "that token is not valid for this request; a local cluster has its"
                                + " current token in the file console-token";
        return AdminAudit.denied(request, 401, reason).with("www-authenticate", "Bearer");
    }
}
