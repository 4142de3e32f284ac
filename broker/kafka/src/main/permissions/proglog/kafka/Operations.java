package proglog.kafka;

import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_IDEMPOTENT_WRITE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_WRITE;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_GROUP;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.List;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleEntry.Resource;
import proglog.security.Action;
import proglog.security.Authorizer;

/// Computes a caller's authorized operations, as the protocol's bit field.
final class Operations {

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
            List.of(OPERATION_READ, OPERATION_DELETE, OPERATION_DESCRIBE);
    private static final List<Operation> ON_CLUSTER = List.of(OPERATION_ALTER, OPERATION_DESCRIBE);

    private Operations() {}

    static int onTopic(Caller caller, String topic) {
        return granted(caller, RESOURCE_TOPIC, topic, ON_TOPIC);
    }

    static int onGroup(Caller caller, String group) {
        return granted(caller, RESOURCE_GROUP, group, ON_GROUP);
    }

    /// On the cluster, `CREATE` means any topic.
    static int onCluster(Caller caller) {
        int granted =
                granted(
                        caller,
                        RESOURCE_CLUSTER,
                        org.apache.kafka.common.resource.Resource.CLUSTER_NAME,
                        ON_CLUSTER);
        granted |= bit(OPERATION_DESCRIBE_CONFIGS);
        if (caller.may(Authorizer.ANYTHING, Action.CONSUME)
                || caller.may(Authorizer.ANYTHING, Action.PRODUCE)) {
            granted |= bit(OPERATION_IDEMPOTENT_WRITE);
        }
        return caller.mayOnTopic("*", OPERATION_CREATE) ? granted | bit(OPERATION_CREATE) : granted;
    }

    private static int granted(
            Caller caller, Resource resource, String name, List<Operation> possible) {
        return possible.stream()
                .filter(operation -> caller.may(resource, name, operation))
                .mapToInt(Operations::bit)
                .reduce(0, (one, other) -> one | other);
    }

    private static int bit(Operation operation) {
        return 1 << operation.getNumber();
    }
}
