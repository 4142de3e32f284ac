package proglog.kafka.admin;

import org.apache.kafka.common.protocol.Errors;
import proglog.topics.v1.AccessChanged;

/// Lets a request that takes access away succeed only if that is final.
final class Revocations {

    private Revocations() {}

    /// Fails with the error for an unknown outcome unless every node uses the change.
    static void requireFinal(AccessChanged changed) {
        if (changed.getLaggingNodesCount() > 0) {
            throw Errors.REQUEST_TIMED_OUT.exception(
                    "the change is stored, but these nodes have not confirmed it, and keep the old users and rules while they are cut off: %s; proglog acl list names them until they have it"
                            .formatted(String.join(", ", changed.getLaggingNodesList())));
        }
    }
}
