package proglog.named;

import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleEntry.Resource;
import proglog.security.AclEntry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// The ACL of a node: a request is allowed if the policy file allows it, or if a stored rule allows
/// it and the file does not deny it. Thread-safe, and without locks.
///
/// Until the node has loaded the stored rules, only the file counts. As an interceptor, this class
/// tells the client of a call that is denied meanwhile to retry.
public final class ClusterAcl implements Authorizer, ServerInterceptor {

    private final Authorizer file;
    private final Supplier<AccessVersion> stored;

    ClusterAcl(Authorizer file, Supplier<AccessVersion> stored) {
        this.file = file;
        this.stored = stored;
    }

    /// `rules` itself, or else an ACL that has only those rules.
    public static ClusterAcl of(Authorizer rules) {
        return rules instanceof ClusterAcl acl
                ? acl
                : new ClusterAcl(rules, () -> AccessVersion.EMPTY);
    }

    /// Stored rules allow an action only if they allow all its operations.
    @Override
    public boolean permits(Subject subject, String object, Action action) {
        RuleIndex rules = stored.get().rules();
        return (rules.hasRuleFor(subject) && isStored(rules, subject, object, action))
                || file.permits(subject, object, action);
    }

    private boolean isStored(RuleIndex rules, Subject subject, String object, Action action) {
        if (object.equals(ANYTHING)) {
            return true;
        }
        Optional<Permission> found = Permission.of(object, action);
        if (found.isEmpty()) {
            return false;
        }
        Permission needed = found.get();
        for (Operation operation : needed.operations()) {
            if (!rules.allows(subject, needed.resource(), needed.name(object), operation)) {
                return false;
            }
        }
        return !file.denies(subject, object, action);
    }

    /// Whether `subject` may perform one of Kafka's operations. In the file, any action on a
    /// resource allows describing it.
    public boolean allows(Subject subject, Resource resource, String name, Operation operation) {
        List<Permission> all = Permission.on(resource);
        List<Permission> own =
                all.stream().filter(one -> one.operations().contains(operation)).toList();
        Predicate<Permission> isDenied =
                one -> file.denies(subject, one.object(name), one.action());
        if (stored.get().rules().allows(subject, resource, name, operation)
                && !(own.isEmpty() ? all : own).stream().allMatch(isDenied)) {
            return true;
        }
        if (resource == Resource.RESOURCE_TRANSACTIONAL_ID
                && hasAllTransactions(subject)
                && all.stream().noneMatch(isDenied)) {
            return true;
        }
        boolean describes =
                operation == OPERATION_DESCRIBE || operation == OPERATION_DESCRIBE_CONFIGS;
        return (describes ? all : own)
                .stream().anyMatch(one -> file.permits(subject, one.object(name), one.action()));
    }

    // The partition of all groups stores the transactional ids, too.
    private boolean hasAllTransactions(Subject subject) {
        return file.permits(subject, GROUPS + "*", Action.MANAGE);
    }

    /// Whether `subject` may see the transactional id `id`, as on Kafka's port.
    public boolean seesTransaction(Subject subject, String id) {
        return allows(subject, Resource.RESOURCE_TRANSACTIONAL_ID, id, OPERATION_DESCRIBE);
    }

    /// What the file allows, or what it denies, as Kafka's operations.
    public List<RuleEntry> ofFile(boolean isAllowed) {
        return entries().stream()
                .filter(entry -> entry.isAllowed() == isAllowed)
                .flatMap(entry -> RuleLines.ofFile(entry).stream())
                .toList();
    }

    @Override
    public boolean denies(Subject subject, String object, Action action) {
        return file.denies(subject, object, action);
    }

    /// The entries of the file, and those that they imply.
    @Override
    public List<AclEntry> entries() {
        List<AclEntry> written = file.entries();
        Stream<AclEntry> implied =
                written.stream()
                        .filter(one -> one.isAllowed() && one.action() == Action.MANAGE)
                        .filter(one -> one.object().startsWith(GROUPS))
                        .map(AclEntry::subject)
                        .filter(this::hasAllTransactions)
                        .map(one -> new AclEntry(one, TRANSACTIONS + "*", Action.PRODUCE, true));
        return Stream.concat(written.stream(), implied).distinct().toList();
    }

    // Both numbers only grow.
    @Override
    public long generation() {
        return file.generation() + stored.get().registry().getRevision();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(stored.get().isLoaded() ? call : new EarlyCall<>(call), headers);
    }
}
