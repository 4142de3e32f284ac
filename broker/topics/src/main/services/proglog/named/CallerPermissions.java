package proglog.named;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.function.Supplier;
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

    // Only `proglog dev` admits a call without a certificate.
    private static final Subject PLAINTEXT = new Subject("(plaintext)");

    /// Of the client of the current call.
    static CallerPermissions inCall(Authorizer rules) {
        return new CallerPermissions(rules.inCall(), Subject.current().orElse(PLAINTEXT));
    }

    boolean permits(String object, Action action) {
        return rules.permits(caller, object, action);
    }

    /// Runs `change` with the [Mandate] of a caller that may manage `object`.
    <T> T managing(String object, MethodDescriptor<?, ?> method, Supplier<T> change) {
        return Mandate.under(
                () -> require(object, Action.MANAGE, method.getFullMethodName()), change);
    }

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
