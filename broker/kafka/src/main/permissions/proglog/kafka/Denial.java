package proglog.kafka;

import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.named.v1.RuleEntry.Resource;
import proglog.security.Authorizer;
import proglog.security.LogText;

/// Audits a denied request, and tells its client what would allow the request.
///
/// @param name of the resource; for the cluster, the object of the rule that the client needs
record Denial(Resource resource, String name) {

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");

    RuntimeException of(Caller caller, String auditedAction, String advisedAction) {
        String object = LogText.of(object());
        audit.info(
                "denied subject=\"{}\" action={} object=\"{}\" method=\"kafka\" peer={}",
                caller.subject(),
                auditedAction,
                object,
                HostPort.of(caller.address()));
        return error().exception(
                        "permission denied, and proglog acl check says why; to grant it: proglog acl add %s '%s' %s"
                                .formatted(caller.subject(), object, advisedAction));
    }

    private String object() {
        return switch (resource) {
            case RESOURCE_TOPIC -> Authorizer.LOGS + name;
            case RESOURCE_GROUP -> Authorizer.GROUPS + name;
            case RESOURCE_TRANSACTIONAL_ID -> Authorizer.TRANSACTIONS + name;
            default -> name;
        };
    }

    private Errors error() {
        return switch (resource) {
            case RESOURCE_TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case RESOURCE_GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case RESOURCE_TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            default -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }
}
