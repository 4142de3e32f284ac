package proglog.console;

import proglog.http.Caller;
import proglog.http.Request;
import proglog.security.Authorizer;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Need;
import proglog.topics.access.Permissions;

/// What the ACL lets the sender of `request` see in lists. Immutable.
record Viewer(Request request, Authorizer rules) {

    /// Whether the sender may see the partition or topic `name`.
    boolean sees(String name) {
        return permissions().hasOnPartition(Need.SEE_TOPIC, name);
    }

    boolean seesTransaction(String id) {
        return permissions().has(Need.SEE_TRANSACTION, id);
    }

    // The gate admits a request without a credential only from a trusted user of this machine.
    Permissions permissions() {
        Caller caller = request.caller();
        ClusterAcl acl = ClusterAcl.of(rules).from(caller.address(), caller.certificate());
        return Sender.of(request)
                .map(subject -> Permissions.of(acl, subject))
                .orElseGet(() -> Permissions.by((_, _) -> true));
    }
}
