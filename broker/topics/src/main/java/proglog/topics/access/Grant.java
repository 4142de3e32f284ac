package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.List;
import java.util.Optional;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// One way to meet a [Need]. Of the stored denials, only those of `operation` defeat it. Immutable.
///
/// @param actions of a policy file, each of which gives the grant
record Grant(Kind kind, Resource resource, Operation operation, List<Action> actions) {

    enum Kind {
        /// The operation on the resource, as in Kafka.
        OPERATION,
        /// The operation on the topic or, as in Kafka, on the cluster.
        ON_CLUSTER_OR_TOPIC,
        /// Rules that allow the whole action, and no denial of the operation.
        ACTION,
        /// The same on any one topic, which need not exist.
        ON_SOME_TOPIC,
        /// The action on all resources of the type, by a line of the policy file.
        IN_FILE,
        /// `Describe` on the cluster, by a stored rule.
        STORED_DESCRIBE,
        /// Any rule that allows the client something.
        ANY_RULE
    }

    // As messages and the audit log name them.
    private static final List<Action> ORDER =
            List.of(Action.CONSUME, Action.PRODUCE, Action.INSPECT, Action.MANAGE);

    static Grant on(Resource resource, Operation operation) {
        return new Grant(Kind.OPERATION, resource, operation, giving(resource, operation));
    }

    static Grant onClusterOrTopic(Operation operation) {
        return new Grant(
                Kind.ON_CLUSTER_OR_TOPIC,
                RESOURCE_TOPIC,
                operation,
                giving(RESOURCE_TOPIC, operation));
    }

    static Grant byAction(Resource resource, Action action, Operation operation) {
        return new Grant(Kind.ACTION, resource, operation, List.of(action));
    }

    static Grant onSomeTopic(Action action, Operation operation) {
        return new Grant(Kind.ON_SOME_TOPIC, RESOURCE_TOPIC, operation, List.of(action));
    }

    static Grant inFile(Resource resource, Action action, Operation operation) {
        return new Grant(Kind.IN_FILE, resource, operation, List.of(action));
    }

    static Grant storedDescribe() {
        return new Grant(Kind.STORED_DESCRIBE, RESOURCE_CLUSTER, OPERATION_DESCRIBE, List.of());
    }

    static Grant anyRule() {
        return new Grant(Kind.ANY_RULE, RESOURCE_CLUSTER, OPERATION_ALL, ORDER);
    }

    private static List<Action> giving(Resource resource, Operation operation) {
        List<Permission> granting = FileRules.granting(resource, operation);
        return ORDER.stream()
                .filter(action -> granting.stream().anyMatch(one -> one.action() == action))
                .toList();
    }

    /// Whether it is about the topic that the request names.
    boolean isOnTopic() {
        return resource == RESOURCE_TOPIC && kind != Kind.ON_SOME_TOPIC;
    }

    Resource deniedResource() {
        return kind == Kind.ON_SOME_TOPIC ? RESOURCE_CLUSTER : resource;
    }

    String object(String name) {
        return kind == Kind.ANY_RULE
                ? Authorizer.ANYTHING
                : withOperation()
                        .orElse(Permission.on(resource).getFirst())
                        .object(kind == Kind.ON_SOME_TOPIC ? "<topic>" : name);
    }

    // A client that may only describe its group or its transactional id cannot work with it.
    String actionWord() {
        return kind == Kind.ACTION || (operation == OPERATION_DESCRIBE && !actions.isEmpty())
                ? actions.getFirst().policyName()
                : withOperation()
                        .map(one -> one.action().policyName())
                        .orElse(RuleLines.word(operation));
    }

    String word() {
        return isPartOfAction() ? RuleLines.word(operation) : actionWord();
    }

    /// Like [#word], but without the action that a client usually needs next.
    String leastWord() {
        return operation == OPERATION_DESCRIBE && Permission.hasNames(resource)
                ? RuleLines.word(operation)
                : word();
    }

    /// Whether it needs only one of the operations of an action.
    boolean isPartOfAction() {
        return (kind == Kind.OPERATION || kind == Kind.ON_CLUSTER_OR_TOPIC)
                && withOperation().filter(one -> one.operations().size() > 1).isPresent();
    }

    private Optional<Permission> withOperation() {
        return Permission.on(resource).stream()
                .filter(one -> one.operations().contains(operation))
                .findFirst();
    }
}
