package proglog.kafka.protocol;

import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.text.VisibleText;
import proglog.topics.access.Need;
import proglog.topics.v1.RuleEntry.Resource;

/// Audits a denied request, and tells its client what would allow the request.
///
/// @param name of the resource; empty for the cluster
record Denial(Need need, String name) {

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");
    private static final Set<Need> SEEING =
            Set.of(Need.SEE_TOPIC, Need.SEE_EPOCHS, Need.FIND_TOPIC_TO_DELETE);

    RuntimeException of(Caller caller) {
        String object = VisibleText.brief(need.object(name));
        // A producer and a consumer both ask for metadata first, so no one action is missing.
        boolean lacksAny = SEEING.contains(need);
        audit.info(
                "denied subject=\"{}\" action={} object=\"{}\" method=\"kafka\" peer={}",
                caller.subject(),
                lacksAny ? "any" : need.action(),
                object,
                HostPort.of(caller.address()));
        String hint =
                need.grantingCommand(caller.subject(), name)
                        .map(command -> command.hint("; to grant it: "))
                        .orElse("; a rule on %s is missing".formatted(object));
        return error().exception("permission denied, and proglog acl check says why" + hint);
    }

    // A fetch that claims to come from a follower fails as Kafka's does, for each topic.
    private Errors error() {
        return switch (need == Need.REPLICATE ? Resource.RESOURCE_TOPIC : need.resource()) {
            case RESOURCE_TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case RESOURCE_GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case RESOURCE_TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            default -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }
}
