package proglog.named;

import io.grpc.Status;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.LogText;
import proglog.security.Subject;

/// Checks the permissions that a call needs besides the one that the port has checked.
record CallerPermissions(Authorizer rules, Subject caller) {

    /// A caller with one of these permissions on a partition sees that the partition exists.
    static final List<Action> SEEING = List.of(Action.CONSUME, Action.PRODUCE, Action.MANAGE);

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");

    /// Audits and fails the call unless the caller may perform `action` on `object`.
    ///
    /// @param method the full name of the gRPC method
    void require(String object, Action action, String method) {
        if (!rules.permits(caller, object, action)) {
            String shown = LogText.of(object);
            audit.info(
                    "denied subject=\"{}\" action={} object=\"{}\" method=\"{}\"",
                    caller,
                    action.policyName(),
                    shown,
                    method);
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "%s is not permitted to %s %s"
                                    .formatted(caller, action.policyName(), shown))
                    .asRuntimeException();
        }
    }
}
