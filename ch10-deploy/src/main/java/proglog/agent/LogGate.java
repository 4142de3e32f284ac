package proglog.agent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.console.Sender;
import proglog.http.Caller;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.TopicServer;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Need;
import proglog.topics.access.Permissions;

/// An [AdminGate] that decides by the table of permissions, and lets nothing be appended to an
/// internal log. Immutable, for many threads. The holder of a token has the permissions of its
/// [Sender].
record LogGate(Authorizer rules, boolean isOpen) implements Filter {

    private static final Pattern OF_A_LOG =
            Pattern.compile("(/(?:logs|console/logs|console/topics)/)([^/]*)");
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    @Override
    public Response apply(Request request, Handler next) {
        Authorizer own =
                ClusterAcl.of(rules)
                        .from(request.caller().address(), request.caller().certificate());
        Matcher path = OF_A_LOG.matcher(request.path());
        boolean namesPartition = path.lookingAt();
        String partition = namesPartition ? path.group(2) : "";
        Need need =
                Need.ofRoute(
                        READING.contains(request.method()) ? "GET" : "POST",
                        namesPartition ? path.replaceFirst("$1*") : request.path());
        Handler permitted =
                TopicServer.appendRefusal(partition)
                        .filter(_ -> request.method().equals("POST"))
                        .<Handler>map(reason -> _ -> Response.error(403, reason))
                        .orElse(next);
        AdminGate gate = new AdminGate(new OfRoute(own, need, partition), isOpen);
        Optional<Subject> ofToken =
                Sender.of(request).filter(_ -> request.caller().certificate().isEmpty());
        if (ofToken.isEmpty()) {
            return gate.apply(request, permitted);
        }
        if (!Permissions.of(own, ofToken.get()).hasOnPartition(need, partition)) {
            String reason = "%s is not permitted to %s".formatted(ofToken.get(), need.action());
            return AdminAudit.denied(request, 403, reason);
        }
        return gate.refusal(asLocal(request))
                .map(reason -> AdminAudit.denied(request, 403, "with a token: " + reason))
                .orElseGet(() -> permitted.handle(request));
    }

    // A token is for the machine's own ports and for forwarded ones, whose requests may come from
    // any address. So the gate's rules for a local browser apply, which demand a loopback host.
    private static Request asLocal(Request request) {
        var local = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return new Request(
                request.method(),
                request.path(),
                request.query(),
                request.headers(),
                request.body(),
                new Caller(local, Optional.empty()));
    }

    // The action about which the gate asks serves only its message.
    private record OfRoute(Authorizer rules, Need need, String partition) implements Authorizer {

        @Override
        public boolean permits(Subject subject, String object, Action action) {
            return Permissions.of(rules, subject).hasOnPartition(need, partition);
        }

        @Override
        public long generation() {
            return rules.generation();
        }
    }
}
