package proglog.agent;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.text.VisibleText;

/// Authorizes requests on the admin port. Immutable and thread-safe.
///
/// With `admin-open`, anyone may read health and metrics. Everything else needs a request from this
/// machine, or a client certificate that the ACL permits: `produce` to change something, `consume`
/// to see records, `inspect` for the rest. Being on this machine is no credential, so a node puts a
/// `CredentialGate` first, which demands a token of such a request.
///
/// A browser on this machine needs two more checks, because any web page can make it send requests
/// here. The `Host` header must name this machine, which stops DNS rebinding, and a request that
/// changes something must not come from another origin.
final class AdminGate implements Filter {

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");
    private static final Set<String> OPEN = Set.of("/health/live", "/health/ready", "/metrics");
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final List<String> INSPECTING =
            List.of("/health/live", "/health/ready", "/metrics", "/traces", "/console/settings");
    private static final Set<String> LOCAL_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");

    private final Authorizer rules;
    private final boolean isOpen;

    /// Authorizes by `rules`. If the port `isOpen`, anyone may read health and metrics.
    AdminGate(Authorizer rules, boolean isOpen) {
        this.rules = rules;
        this.isOpen = isOpen;
    }

    @Override
    public Response apply(Request request, Handler next) {
        Optional<String> refusal = refusal(request);
        if (refusal.isEmpty()) {
            return next.handle(request);
        }
        audit.info(
                "denied method={} path=\"{}\" peer={} reason=\"{}\"",
                VisibleText.brief(request.method()),
                VisibleText.brief(request.path()),
                request.caller().address(),
                VisibleText.brief(refusal.get()));
        return Response.error(403, refusal.get());
    }

    /// The reason to reject `request`, if there is one.
    Optional<String> refusal(Request request) {
        if (isOpen && OPEN.contains(request.path()) && READING.contains(request.method())) {
            return Optional.empty();
        }
        if (request.caller().certificate().isPresent()) {
            return refusalOfSubject(request);
        }
        if (!request.caller().isLocal()) {
            return Optional.of("from elsewhere this needs TLS and a client's certificate");
        }
        return refusalOfBrowser(request);
    }

    private Optional<String> refusalOfSubject(Request request) {
        Subject subject = Subject.certified(request.caller().certificate().orElseThrow());
        Action action = action(request);
        return rules.permits(subject, Authorizer.EVERYTHING, action)
                ? Optional.empty()
                : Optional.of("%s is not permitted to %s".formatted(subject, action.policyName()));
    }

    private static Action action(Request request) {
        if (!READING.contains(request.method())) {
            return Action.PRODUCE;
        }
        return INSPECTING.contains(request.path()) ? Action.INSPECT : Action.CONSUME;
    }

    private static Optional<String> refusalOfBrowser(Request request) {
        String host = request.header("host");
        if (!LOCAL_NAMES.contains(withoutPort(host))) {
            return Optional.of("from this machine this needs the host localhost or 127.0.0.1");
        }
        String origin = request.header("origin");
        boolean isOwnPage =
                origin.isEmpty() || origin.replaceFirst("^https?://", "").equalsIgnoreCase(host);
        // The console checks the origin itself: pages of other nodes' consoles may fail over to
        // this node.
        boolean isConsole = request.path().startsWith("/console/");
        boolean isAsked = READING.contains(request.method()) || isOwnPage || isConsole;
        return isAsked ? Optional.empty() : Optional.of("another page may not do this");
    }

    private static String withoutPort(String host) {
        return host.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
    }
}
