package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.security.AclEntry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.cluster.Mandate;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// The ACL of a node: a request is allowed if the policy file or a stored rule allows it, and
/// neither denies it. Thread-safe, and without locks.
///
/// One exception keeps a way back in: no stored denial on the cluster binds a subject that the file
/// lets change users and rules.
///
/// A stored rule may be limited to a network or to a distinguished name. So each port asks the ACL
/// [#from] its client; without that, every such denial applies, and no other such rule does.
///
/// Until the node has loaded the stored rules, only their denials count. As an interceptor, this
/// class tells the client of a call that is denied meanwhile to retry.
public final class ClusterAcl implements Authorizer, ServerInterceptor {

    private static final Context.Key<Origin> ORIGIN =
            Context.keyWithDefault("proglog.origin", Origin.UNKNOWN);

    /// No topic has this character, so a name with it stands for the names that no rule spells out.
    static final String OTHER = "~";

    private final FileRules file;
    private final Supplier<AccessVersion> stored;
    private final Supplier<Stream<String>> topics;
    private final Origin origin;

    /// @param topics the names of those that exist
    ClusterAcl(Authorizer file, Supplier<AccessVersion> stored, Supplier<Stream<String>> topics) {
        this(new FileRules(file), stored, topics, Origin.UNKNOWN);
    }

    private ClusterAcl(
            FileRules file,
            Supplier<AccessVersion> stored,
            Supplier<Stream<String>> topics,
            Origin origin) {
        this.file = file;
        this.stored = stored;
        this.topics = topics;
        this.origin = origin;
    }

    /// `rules` itself, or else an ACL that has only those rules.
    public static ClusterAcl of(Authorizer rules) {
        return rules instanceof ClusterAcl acl
                ? acl
                : new ClusterAcl(rules, () -> AccessVersion.EMPTY, Stream::empty);
    }

    /// This ACL for a client that connects from `address`.
    ///
    /// @param certificate empty unless the client's name comes from it
    public ClusterAcl from(InetSocketAddress address, Optional<X509Certificate> certificate) {
        return from(Origin.of(address, certificate));
    }

    ClusterAcl from(Origin client) {
        return new ClusterAcl(file, stored, topics, client);
    }

    /// This ACL as it would be if the cluster stored `registry`.
    ClusterAcl with(Registry registry) {
        AccessVersion version = AccessVersion.of(registry);
        return new ClusterAcl(file, () -> version, topics, origin);
    }

    @Override
    public ClusterAcl inCall() {
        return from(ORIGIN.get());
    }

    /// Runs `work`, which may change the catalogue for a client. `check` runs again whenever `work`
    /// has caught up with the catalogue that it changes, and throws if the client may no longer do
    /// so.
    public static <T> T whilePermitted(Runnable check, Supplier<T> work) {
        return Mandate.under(check, work);
    }

    /// Stored rules allow an action only if they allow all its operations. A request needs less:
    /// see the table of permissions.
    @Override
    public boolean permits(Subject subject, String object, Action action) {
        return object.equals(ANYTHING)
                ? allowing(subject).anyMatch(Permission::grantsSomething)
                        || file.permits(subject, object, action)
                : decide(subject, object, action).isAllowed();
    }

    /// The stored rules for `subject` and for everyone, whatever their origin is.
    Stream<Rule> rulesOf(Subject subject) {
        return rules().of(subject);
    }

    private Stream<RuleEntry> allowing(Subject subject) {
        return rulesOf(subject)
                .filter(rule -> rule.appliesTo(origin))
                .map(Rule::entry)
                .filter(rule -> !rule.getDenies());
    }

    /// In `object`, the name `*` asks for all resources of the type.
    Decision decide(Subject subject, String object, Action action) {
        Decision ofRules =
                Permission.of(object, action)
                        .map(one ->
                                stored(
                                        subject,
                                        one,
                                        matching(subject, one.resource(), one.name(object))))
                        .orElse(Decision.NO_RULE);
        return withFile(ofRules, subject, object, action);
    }

    /// Whether rules allow the whole `action` on the resource `name`, and no stored rule denies
    /// `operation` there. Denials of the action's other operations do not count. The name `*` asks
    /// for all resources of the type.
    boolean allowsByAction(
            Subject subject, Resource resource, String name, Action action, Operation operation) {
        List<Rule> rules = matching(subject, resource, name);
        if (RuleIndex.decide(rules, origin, operation).isStoredDenial()) {
            return false;
        }
        String object = Permission.on(resource).getFirst().object(name);
        Decision ofRules =
                Permission.of(object, action)
                        .map(one -> stored(subject, one, withoutDenials(rules)))
                        .orElse(Decision.NO_RULE);
        return withFile(ofRules, subject, object, action).isAllowed();
    }

    private static List<Rule> withoutDenials(List<Rule> rules) {
        return rules.stream().filter(rule -> !rule.entry().getDenies()).toList();
    }

    private Decision stored(Subject subject, Permission needed, List<Rule> rules) {
        if (rules.isEmpty()) {
            return Decision.NO_RULE;
        }
        return needed.operations().stream()
                .map(operation ->
                        operation == OPERATION_CREATE
                                ? onClusterOr(subject, rules, operation)
                                : RuleIndex.decide(rules, origin, operation))
                .reduce(Decision::and)
                .orElseThrow();
    }

    private Decision withFile(Decision stored, Subject subject, String object, Action action) {
        return withFile(
                stored,
                () -> file.permits(subject, object, action),
                () -> denies(subject, object, action));
    }

    /// The stored rules that bear on `name`, whatever their origin is; `*` stands for all names.
    List<Rule> matching(Subject subject, Resource resource, String name) {
        return name.equals(Permission.ANY_NAME)
                ? rules().onAll(subject, resource)
                : on(subject, resource, name);
    }

    private List<Rule> on(Subject subject, Resource resource, String name) {
        List<Rule> rules = rules().on(subject, resource, name);
        boolean isOfCluster =
                resource == RESOURCE_CLUSTER || resource == Resource.RESOURCE_PASSWORD_HASHES;
        return isOfCluster && file.isAdministrator(subject) ? withoutDenials(rules) : rules;
    }

    private Decision onClusterOr(Subject subject, List<Rule> ofTopic, Operation operation) {
        Decision ofCluster = storedOnCluster(subject, operation);
        return ofCluster.isAllowed() ? ofCluster : RuleIndex.decide(ofTopic, origin, operation);
    }

    private Decision storedOnCluster(Subject subject, Operation operation) {
        return RuleIndex.decide(
                on(subject, RESOURCE_CLUSTER, Permission.CLUSTER_NAME), origin, operation);
    }

    private static Decision withFile(
            Decision stored, BooleanSupplier fileAllows, BooleanSupplier fileDenies) {
        if (stored.isStoredDenial()) {
            return stored;
        } else if (stored.isAllowed()) {
            return fileDenies.getAsBoolean() ? Decision.DENIED_BY_FILE : stored;
        } else if (fileAllows.getAsBoolean()) {
            return Decision.ALLOWED_BY_FILE;
        }
        return fileDenies.getAsBoolean() ? Decision.DENIED_BY_FILE : Decision.NO_RULE;
    }

    /// Whether `subject` may perform one of Kafka's operations on the resource `name`.
    public boolean allows(Subject subject, Resource resource, String name, Operation operation) {
        Decision ofRules = RuleIndex.decide(on(subject, resource, name), origin, operation);
        return withFile(ofRules, subject, resource, name, operation).isAllowed();
    }

    /// Whether `subject` may create or delete `topic`. As in Kafka, that `operation` on the cluster
    /// is enough, even against a stored denial on the topic.
    public boolean allowsOnClusterOrTopic(Subject subject, String topic, Operation operation) {
        return decideOnClusterOrTopic(subject, topic, operation).isAllowed();
    }

    Decision decideOnClusterOrTopic(Subject subject, String topic, Operation operation) {
        Decision ofRules =
                onClusterOr(subject, matching(subject, RESOURCE_TOPIC, topic), operation);
        return withFile(ofRules, subject, RESOURCE_TOPIC, topic, operation);
    }

    Decision decide(Subject subject, Resource resource, String name, Operation operation) {
        Decision ofRules = RuleIndex.decide(matching(subject, resource, name), origin, operation);
        return withFile(ofRules, subject, resource, name, operation);
    }

    private Decision withFile(
            Decision stored, Subject subject, Resource resource, String name, Operation operation) {
        return withFile(
                stored,
                () -> file.allows(subject, resource, name, operation),
                () -> file.denies(subject, resource, name, operation));
    }

    /// Whether `isOpen` holds for one of the topics on which a rule may allow `action`.
    boolean isSomeTopicOpen(Subject subject, Action action, Predicate<String> isOpen) {
        Stream<String> ofRules =
                allowing(subject)
                        .filter(rule -> rule.getResource() == RESOURCE_TOPIC)
                        .map(rule -> rule.getName() + (rule.getIsPrefix() ? OTHER : ""));
        if (Stream.concat(Stream.of(OTHER), ofRules).anyMatch(isOpen)) {
            return true;
        }
        Stream<String> ofLines =
                file.entries(subject).stream()
                        .map(AclEntry::object)
                        .filter(object -> object.startsWith(LOGS) && !object.equals(ACCESS))
                        .map(object -> object.substring(LOGS.length()).replace("*", OTHER));
        // A model's matcher may admit a subject or a topic that no line spells out.
        return ofLines.anyMatch(isOpen)
                || (file.permits(subject, ANYTHING, action) && topics.get().anyMatch(isOpen));
    }

    /// Whether lists on Kafka's port show `subject` every group and partition. Kafka's `Describe`
    /// on the cluster does that; a policy file's `inspect` does not.
    public boolean listsEverything(Subject subject) {
        return storedOnCluster(subject, OPERATION_DESCRIBE).isAllowed()
                && !denies(subject, EVERYTHING, Action.INSPECT);
    }

    /// What the file allows, or what it denies, as Kafka's operations.
    public List<RuleEntry> ofFile(boolean isAllowed) {
        return entries().stream()
                .filter(entry -> entry.isAllowed() == isAllowed)
                .flatMap(entry -> RuleLines.ofFile(entry).stream())
                .toList();
    }

    /// Whether the file denies the action.
    @Override
    public boolean denies(Subject subject, String object, Action action) {
        return file.file().denies(subject, object, action);
    }

    /// The entries of the file, and those that they imply.
    @Override
    public List<AclEntry> entries() {
        return file.entries();
    }

    FileRules file() {
        return file;
    }

    private RuleIndex rules() {
        return stored.get().rules();
    }

    // Both numbers only grow.
    @Override
    public long generation() {
        return file.file().generation() + stored.get().registry().getRevision();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return Contexts.interceptCall(
                Context.current().withValue(ORIGIN, Origin.of(call)),
                stored.get().isLoaded() ? call : new EarlyCall<>(call),
                headers,
                next);
    }
}
