package proglog.security;

import io.grpc.Grpc;
import io.grpc.ServerCall;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.text.VisibleText;

/// Writes one line for each denied call, to the logger `proglog.audit`.
///
/// Text from the client is quoted, escaped and shortened, so that it cannot forge another line.
final class AuditLog {

    private static final Logger logger = LoggerFactory.getLogger("proglog.audit");

    private AuditLog() {}

    /// `call` was denied because the client has not proved its identity.
    static void unauthenticated(ServerCall<?, ?> call, String reason) {
        logger.info(
                "unauthenticated reason=\"{}\" method=\"{}\" peer={}",
                VisibleText.brief(reason),
                method(call),
                peer(call));
    }

    /// `call` was denied because `subject` has no permission for `actions`.
    static void denied(ServerCall<?, ?> call, Subject subject, String actions) {
        denied(call, subject, actions, Authorizer.EVERYTHING);
    }

    /// `call` was denied because `subject` lacks `access`.
    static void denied(ServerCall<?, ?> call, Subject subject, Access access) {
        denied(call, subject, access.policyNames(), access.policyObject());
    }

    private static void denied(
            ServerCall<?, ?> call, Subject subject, String actions, String object) {
        logger.info(
                "denied subject=\"{}\" action={} object={} method=\"{}\" peer={}",
                subject,
                actions,
                object,
                method(call),
                peer(call));
    }

    private static String method(ServerCall<?, ?> call) {
        return VisibleText.brief(call.getMethodDescriptor().getFullMethodName());
    }

    private static String peer(ServerCall<?, ?> call) {
        Object address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return address instanceof InetSocketAddress remote
                ? HostPort.of(remote).toString()
                : "unknown";
    }
}
