package proglog.kafka.protocol;

import static org.apache.kafka.common.resource.Resource.CLUSTER_NAME;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CLUSTER_ACTION;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_IDEMPOTENT_WRITE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_WRITE;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_GROUP;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.List;
import java.util.function.Predicate;
import proglog.topics.access.Need;
import proglog.topics.v1.RuleEntry.Operation;

/// Computes a caller's authorized operations, as the protocol's bit field.
public final class Operations {

    private static final List<Operation> ON_TOPIC =
            List.of(
                    OPERATION_READ,
                    OPERATION_WRITE,
                    OPERATION_CREATE,
                    OPERATION_DELETE,
                    OPERATION_ALTER,
                    OPERATION_DESCRIBE,
                    OPERATION_DESCRIBE_CONFIGS,
                    OPERATION_ALTER_CONFIGS);
    private static final List<Operation> ON_GROUP =
            List.of(
                    OPERATION_READ,
                    OPERATION_DELETE,
                    OPERATION_DESCRIBE,
                    OPERATION_DESCRIBE_CONFIGS,
                    OPERATION_ALTER_CONFIGS);
    private static final List<Operation> ON_CLUSTER =
            List.of(
                    OPERATION_CREATE,
                    OPERATION_ALTER,
                    OPERATION_DESCRIBE,
                    OPERATION_CLUSTER_ACTION,
                    OPERATION_DESCRIBE_CONFIGS,
                    OPERATION_ALTER_CONFIGS,
                    OPERATION_IDEMPOTENT_WRITE);

    private Operations() {}

    public static int onTopic(Caller caller, String topic) {
        return granted(ON_TOPIC, operation -> caller.may(RESOURCE_TOPIC, topic, operation));
    }

    public static int onGroup(Caller caller, String group) {
        return granted(ON_GROUP, operation -> caller.may(RESOURCE_GROUP, group, operation));
    }

    /// As in Kafka, a caller that may not describe the cluster is told none.
    public static int onCluster(Caller caller) {
        return caller.has(Need.SEE_CLUSTER)
                ? granted(ON_CLUSTER, one -> caller.may(RESOURCE_CLUSTER, CLUSTER_NAME, one))
                : 0;
    }

    private static int granted(List<Operation> possible, Predicate<Operation> isGranted) {
        return possible.stream()
                .filter(isGranted)
                .mapToInt(operation -> 1 << operation.getNumber())
                .reduce(0, (one, other) -> one | other);
    }
}
