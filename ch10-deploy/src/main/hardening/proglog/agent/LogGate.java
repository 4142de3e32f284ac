package proglog.agent;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import proglog.named.ClusterAcl;
import proglog.named.NamedLogs;
import proglog.named.Topics;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// An [AdminGate] that asks for permissions on a partition where a path names one, and lets nothing
/// be appended to an internal log. Immutable, for many threads.
record LogGate(Authorizer rules, boolean isOpen) implements Filter {

    private static final Pattern OF_A_LOG =
            Pattern.compile("/(?:logs|console/logs|console/topics)/([^/]*)");

    @Override
    public Response apply(Request request, Handler next) {
        Authorizer own =
                ClusterAcl.of(rules)
                        .from(request.caller().address(), request.caller().certificate());
        Matcher path = OF_A_LOG.matcher(request.path());
        if (!path.lookingAt()) {
            return new AdminGate(own, isOpen).apply(request, next);
        }
        Handler permitted =
                NamedLogs.appendRefusal(path.group(1))
                        .filter(_ -> request.method().equals("POST"))
                        .<Handler>map(reason -> _ -> Response.error(403, reason))
                        .orElse(next);
        return new AdminGate(new About(own, Topics.object(path.group(1))), isOpen)
                .apply(request, permitted);
    }

    private record About(Authorizer rules, String log) implements Authorizer {

        @Override
        public boolean permits(Subject subject, String object, Action action) {
            return rules.permits(subject, log, action);
        }

        @Override
        public long generation() {
            return rules.generation();
        }
    }
}
