package proglog.topics.access;

import static proglog.security.Authorizer.GROUPS;
import static proglog.security.Authorizer.TRANSACTIONS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.security.AclEntry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// A node's policy file, asked in Kafka's operations. Thread-safe.
///
/// The file has coarser actions than Kafka: any action on a resource allows describing the resource
/// and its settings, and `manage` also allows changing the settings.
record FileRules(Authorizer file) {

    boolean permits(Subject subject, String object, Action action) {
        return file.permits(subject, object, action)
                || (action == Action.PRODUCE
                        && object.startsWith(TRANSACTIONS)
                        && managesAllGroups(subject)
                        && !file.denies(subject, object, action));
    }

    /// The partition of all groups stores the transactional ids, too, so such a subject has those.
    private boolean managesAllGroups(Subject subject) {
        return file.permits(subject, GROUPS + "*", Action.MANAGE);
    }

    boolean isAdministrator(Subject subject) {
        return file.permits(subject, Authorizer.ACCESS, Action.MANAGE);
    }

    /// The permissions of which the file must have one for `operation`.
    static List<Permission> granting(Resource resource, Operation operation) {
        return Permission.on(resource).stream().filter(one -> grants(one, operation)).toList();
    }

    private static boolean grants(Permission one, Operation operation) {
        return one.operations().contains(operation)
                || operation == OPERATION_DESCRIBE
                || operation == OPERATION_DESCRIBE_CONFIGS
                || (operation == OPERATION_ALTER_CONFIGS && one.action() == Action.MANAGE);
    }

    // Produce and Fetch call this method and the next for each partition, so both use no stream.
    boolean allows(Subject subject, Resource resource, String name, Operation operation) {
        for (Permission one : Permission.on(resource)) {
            if (grants(one, operation) && permits(subject, one.object(name), one.action())) {
                return true;
            }
        }
        return false;
    }

    /// Whether the file denies the action that has `operation`, or all actions if none has it.
    boolean denies(Subject subject, Resource resource, String name, Operation operation) {
        List<Permission> all = Permission.on(resource);
        for (Permission one : all) {
            if (one.operations().contains(operation)) {
                return file.denies(subject, one.object(name), one.action());
            }
        }
        return !all.isEmpty()
                && all.stream()
                        .allMatch(one -> file.denies(subject, one.object(name), one.action()));
    }

    /// The entries of the file, and those that they imply.
    List<AclEntry> entries() {
        List<AclEntry> written = file.entries();
        Stream<AclEntry> implied =
                written.stream()
                        .filter(one -> one.isAllowed() && one.action() == Action.MANAGE)
                        .filter(one -> one.object().startsWith(GROUPS))
                        .map(AclEntry::subject)
                        .filter(this::managesAllGroups)
                        .map(one -> new AclEntry(one, TRANSACTIONS + "*", Action.PRODUCE, true));
        return Stream.concat(written.stream(), implied).distinct().toList();
    }

    /// Those for `subject` and for everyone.
    List<AclEntry> entries(Subject subject) {
        return entries().stream()
                .filter(one ->
                        one.subject().equals(subject)
                                || subject.distinguishedName()
                                        .equals(Optional.of(one.subject().name()))
                                || one.subject().name().equals(PrincipalName.EVERYONE))
                .toList();
    }
}
