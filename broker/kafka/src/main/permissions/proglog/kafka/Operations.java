package proglog.kafka;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import proglog.security.Action;
import proglog.security.Authorizer;

/// Translates the actions of the ACL into Kafka's operations.
final class Operations {

    private static final Map<ResourceType, Map<Action, List<AclOperation>>> GRANTED =
            Map.of(
                    ResourceType.TOPIC,
                            Map.of(
                                    Action.PRODUCE,
                                    List.of(AclOperation.WRITE),
                                    Action.CONSUME,
                                    List.of(AclOperation.READ),
                                    Action.MANAGE,
                                    List.of(
                                            AclOperation.CREATE,
                                            AclOperation.DELETE,
                                            AclOperation.ALTER,
                                            AclOperation.ALTER_CONFIGS)),
                    ResourceType.GROUP,
                            Map.of(
                                    Action.CONSUME,
                                    List.of(AclOperation.READ),
                                    Action.MANAGE,
                                    List.of(AclOperation.DELETE)),
                    ResourceType.CLUSTER, Map.of(Action.INSPECT, List.of(AclOperation.DESCRIBE)));

    private Operations() {}

    /// The operations that `action` stands for, without those that any permission implies.
    static List<AclOperation> of(ResourceType type, Action action) {
        return GRANTED.getOrDefault(type, Map.of()).getOrDefault(action, List.of());
    }

    /// The caller's authorized operations on `topic`, as the protocol's bit field.
    static int onTopic(Caller caller, String topic) {
        int granted = granted(caller, ResourceType.TOPIC, Authorizer.LOGS + topic);
        return granted == 0
                ? 0
                : granted | bit(AclOperation.DESCRIBE) | bit(AclOperation.DESCRIBE_CONFIGS);
    }

    /// The caller's authorized operations on `group`.
    static int onGroup(Caller caller, String group) {
        int granted = granted(caller, ResourceType.GROUP, Authorizer.GROUPS + group);
        return granted == 0 ? 0 : granted | bit(AclOperation.DESCRIBE);
    }

    /// The caller's authorized operations on the cluster, where `CREATE` means any topic.
    static int onCluster(Caller caller) {
        int granted = granted(caller, ResourceType.CLUSTER, Authorizer.EVERYTHING);
        granted |= bit(AclOperation.DESCRIBE_CONFIGS);
        if (caller.may(Authorizer.ANYTHING, Action.CONSUME)
                || caller.may(Authorizer.ANYTHING, Action.PRODUCE)) {
            granted |= bit(AclOperation.IDEMPOTENT_WRITE);
        }
        return caller.mayOnTopic("*", Action.MANAGE) ? granted | bit(AclOperation.CREATE) : granted;
    }

    private static int granted(Caller caller, ResourceType type, String object) {
        return Stream.of(Action.values())
                .filter(action -> caller.may(object, action))
                .flatMap(action -> of(type, action).stream())
                .mapToInt(Operations::bit)
                .reduce(0, (one, other) -> one | other);
    }

    private static int bit(AclOperation operation) {
        return 1 << operation.code();
    }
}
