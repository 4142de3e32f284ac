package proglog.console;

import java.util.function.Predicate;
import proglog.http.Request;
import proglog.named.ClusterAcl;
import proglog.named.Topics;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// What the ACL lets the sender of `request` see in lists. Immutable.
record Viewer(Request request, Authorizer rules) {

    /// Whether the sender may consume the log or topic `name`.
    boolean mayRead(String name) {
        return may(Topics.object(name), Action.CONSUME);
    }

    boolean may(String object, Action action) {
        return passes(subject -> acl().permits(subject, object, action));
    }

    boolean seesTransaction(String id) {
        return passes(subject -> acl().seesTransaction(subject, id));
    }

    private ClusterAcl acl() {
        return ClusterAcl.of(rules)
                .from(request.caller().address(), request.caller().certificate());
    }

    // The gate admits a request without a certificate only from a trusted user of this machine.
    private boolean passes(Predicate<Subject> check) {
        return request.caller().certificate().flatMap(Subject::of).stream().allMatch(check);
    }
}
