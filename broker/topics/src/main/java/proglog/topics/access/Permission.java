package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_IDEMPOTENT_WRITE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_WRITE;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_DEFAULT_LOG;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_GROUP;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_PASSWORD_HASHES;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TRANSACTIONAL_ID;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// An action of a policy on one type of resource, and Kafka's operations that it stands for.
///
/// @param object of the ACL; a final slash is followed by the resource's name
public record Permission(
        Resource resource, String object, Action action, List<Operation> operations) {

    /// The name of a resource that exists only once.
    static final String CLUSTER_NAME = "kafka-cluster";

    /// The name that stands for every name.
    public static final String ANY_NAME = "*";

    static final List<Permission> ALL =
            List.of(
                    row(RESOURCE_TOPIC, Authorizer.LOGS, Action.PRODUCE, OPERATION_WRITE),
                    row(RESOURCE_TOPIC, Authorizer.LOGS, Action.CONSUME, OPERATION_READ),
                    row(
                            RESOURCE_TOPIC,
                            Authorizer.LOGS,
                            Action.MANAGE,
                            OPERATION_CREATE,
                            OPERATION_DELETE,
                            OPERATION_ALTER,
                            OPERATION_ALTER_CONFIGS),
                    row(RESOURCE_GROUP, Authorizer.GROUPS, Action.CONSUME, OPERATION_READ),
                    row(RESOURCE_GROUP, Authorizer.GROUPS, Action.MANAGE, OPERATION_DELETE),
                    row(
                            RESOURCE_TRANSACTIONAL_ID,
                            Authorizer.TRANSACTIONS,
                            Action.PRODUCE,
                            OPERATION_WRITE),
                    row(
                            RESOURCE_CLUSTER,
                            Authorizer.EVERYTHING,
                            Action.INSPECT,
                            OPERATION_DESCRIBE),
                    row(RESOURCE_CLUSTER, Authorizer.ACCESS, Action.MANAGE, OPERATION_ALTER),
                    row(
                            RESOURCE_PASSWORD_HASHES,
                            Authorizer.ACCESS,
                            Action.CONSUME,
                            OPERATION_READ),
                    row(
                            RESOURCE_DEFAULT_LOG,
                            Authorizer.EVERYTHING,
                            Action.PRODUCE,
                            OPERATION_WRITE),
                    row(
                            RESOURCE_DEFAULT_LOG,
                            Authorizer.EVERYTHING,
                            Action.CONSUME,
                            OPERATION_READ));

    // What a rule may allow on any resource, and on the cluster, besides the operations above.
    private static final Set<Operation> GENERAL =
            Set.of(
                    OPERATION_ALL,
                    OPERATION_DESCRIBE,
                    OPERATION_DESCRIBE_CONFIGS,
                    OPERATION_ALTER_CONFIGS);
    private static final Set<Operation> OF_CLUSTER =
            Set.of(
                    OPERATION_CREATE,
                    OPERATION_IDEMPOTENT_WRITE,
                    Operation.OPERATION_CLUSTER_ACTION,
                    OPERATION_DELETE);

    private static final Map<Resource, List<Permission>> BY_RESOURCE =
            ALL.stream().collect(Collectors.groupingBy(Permission::resource));

    private static Permission row(
            Resource resource, String object, Action action, Operation... operations) {
        return new Permission(resource, object, action, List.of(operations));
    }

    static List<Permission> on(Resource resource) {
        return BY_RESOURCE.getOrDefault(resource, List.of());
    }

    static Optional<Permission> of(String object, Action action) {
        for (Permission one : ALL) {
            if (one.action == action && one.covers(object)) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    /// Whether `operation` on `resource` has a word in `proglog acl`. Kafka's tools may store any.
    static boolean exists(Resource resource, Operation operation) {
        return on(resource).stream()
                .anyMatch(one ->
                        one.operations.contains(operation)
                                || GENERAL.contains(operation)
                                || (resource == RESOURCE_CLUSTER
                                        && OF_CLUSTER.contains(operation)));
    }

    static boolean grantsSomething(RuleEntry rule) {
        return exists(rule.getResource(), rule.getOperation());
    }

    static boolean isWildcard(RuleEntry rule) {
        return rule.getName().equals(ANY_NAME) && !rule.getIsPrefix();
    }

    /// Whether there can be several resources of this type.
    static boolean hasNames(Resource resource) {
        List<Permission> all = on(resource);
        return all.isEmpty() || all.getFirst().hasNames();
    }

    boolean hasNames() {
        return object.endsWith("/");
    }

    boolean covers(String requested) {
        return hasNames()
                ? requested.startsWith(object) && !requested.equals(Authorizer.ACCESS)
                : requested.equals(object);
    }

    /// The name of the resource in `requested`, which this permission covers.
    String name(String requested) {
        return hasNames() ? requested.substring(object.length()) : CLUSTER_NAME;
    }

    String object(String name) {
        return hasNames() ? object + name : object;
    }
}
