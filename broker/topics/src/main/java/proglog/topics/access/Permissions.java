package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_DEFAULT_LOG;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_GROUP;

import java.util.function.BiPredicate;
import proglog.logs.v1.LogInfo;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// Says whether one client has what a [Need] asks for, by the rules that are in force at each
/// question. Thread-safe.
public final class Permissions {

    private final ClusterAcl acl;
    private final Subject subject;

    private Permissions(ClusterAcl acl, Subject subject) {
        this.acl = acl;
        this.subject = subject;
    }

    /// Those of `subject` under `rules`, which must know [where it comes from][ClusterAcl#from].
    public static Permissions of(Authorizer rules, Subject subject) {
        return new Permissions(ClusterAcl.of(rules), subject);
    }

    /// Those of a client whose actions on objects `permits` decides, as a policy file does.
    public static Permissions by(BiPredicate<String, Action> permits) {
        Authorizer rules =
                new Authorizer() {
                    @Override
                    public boolean permits(Subject subject, String object, Action action) {
                        return permits.test(object, action);
                    }

                    @Override
                    public long generation() {
                        return 0;
                    }
                };
        return of(rules, new Subject("(client)"));
    }

    /// The rules for [proglog.security.Security#guard], which decide each gRPC call by its row of
    /// the table and by `rules`.
    public static Authorizer ofCalls(Authorizer rules) {
        return new CallGate(ClusterAcl.of(rules));
    }

    Subject subject() {
        return subject;
    }

    /// Whether the client has `need`, which is about no topic, group or transactional id.
    public boolean has(Need need) {
        return has(need, "");
    }

    /// Whether the client has `need` on the topic, the group or the transactional id `name`.
    public boolean has(Need need, String name) {
        for (Grant grant : need.grants()) {
            if (holds(grant, name)) {
                return true;
            }
        }
        return need == Need.NOTHING;
    }

    /// Whether the client has `need` on the topic of `partition`. An empty name is the default log.
    /// That log and `kafka:groups` are no topics, so the client needs an action that gives the
    /// operation, on the default log or on all groups. The name `*` asks for all topics, so a
    /// stored denial on any of them counts.
    public boolean hasOnPartition(Need need, String partition) {
        if (partition.equals(Permission.ANY_NAME)) {
            return need == Need.NOTHING || need.grants().stream().anyMatch(this::holdsOnAllTopics);
        }
        if (!partition.isEmpty() && !partition.equals(PartitionNames.GROUPS)) {
            return has(need, PartitionNames.topic(partition));
        }
        Resource resource = partition.isEmpty() ? RESOURCE_DEFAULT_LOG : RESOURCE_GROUP;
        String name = partition.isEmpty() ? Permission.CLUSTER_NAME : Permission.ANY_NAME;
        for (Grant grant : need.grants()) {
            if (grant.isOnTopic() ? hasAction(grant, resource, name) : holds(grant, "")) {
                return true;
            }
        }
        return need == Need.NOTHING;
    }

    /// `partition`, without its settings unless the client may see them.
    public LogInfo shown(LogInfo partition) {
        return hasOnPartition(Need.SEE_SETTINGS_IN_DESCRIPTION, partition.getName())
                ? partition
                : partition.toBuilder()
                        .clearSettings()
                        .clearRetention()
                        .setHidesSettings(true)
                        .build();
    }

    private boolean holdsOnAllTopics(Grant grant) {
        return (grant.kind() == Grant.Kind.OPERATION && grant.isOnTopic())
                ? acl.decide(subject, grant.resource(), Permission.ANY_NAME, grant.operation())
                        .isAllowed()
                : holds(grant, Permission.ANY_NAME);
    }

    private boolean holds(Grant grant, String requested) {
        Resource resource = grant.resource();
        Operation operation = grant.operation();
        String name = Permission.hasNames(resource) ? requested : Permission.CLUSTER_NAME;
        return switch (grant.kind()) {
            case OPERATION -> acl.allows(subject, resource, name, operation);
            case ON_CLUSTER_OR_TOPIC -> acl.allowsOnClusterOrTopic(subject, name, operation);
            case ACTION -> hasAction(grant, resource, name);
            case ON_SOME_TOPIC ->
                    acl.isSomeTopicOpen(
                            subject,
                            grant.actions().getFirst(),
                            topic -> hasAction(grant, resource, topic));
            case IN_FILE -> hasInFile(grant, grant.object(Permission.ANY_NAME));
            case STORED_DESCRIBE -> acl.listsEverything(subject);
            case ANY_RULE ->
                    grant.actions().stream()
                            .anyMatch(action -> acl.permits(subject, Authorizer.ANYTHING, action));
        };
    }

    private boolean hasInFile(Grant grant, String object) {
        return acl.file().permits(subject, object, grant.actions().getFirst());
    }

    private boolean hasAction(Grant grant, Resource resource, String name) {
        for (Action action : grant.actions()) {
            if (acl.allowsByAction(subject, resource, name, action, grant.operation())) {
                return true;
            }
        }
        return false;
    }
}
