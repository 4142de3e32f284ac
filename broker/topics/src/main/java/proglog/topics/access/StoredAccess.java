package proglog.topics.access;

import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.text.VisibleText;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.Differences;
import proglog.topics.cluster.Edits;
import proglog.topics.cluster.Mandate;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.RegistryDraft;
import proglog.topics.cluster.RegistryEditor;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleLine;
import proglog.topics.v1.UserEntry;

/// The users and ACL rules that the cluster stores, as this node knows them. Thread-safe.
///
/// The methods that change them check only the permission of [ClusterAcl#whilePermitted], and fail
/// as those of `ClusterAdmin` do. They return when all nodes use the change, or some seconds later,
/// and then name the other nodes.
public final class StoredAccess {

    /// The catalogue travels in one gRPC message, with room for its partitions.
    public static final int MAX_BYTES = 1 << 20;

    private static final Logger logger = LoggerFactory.getLogger(StoredAccess.class);
    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final int SECRET_BYTES = 32;

    // The names that `proglog certs client` accepts. In the ACL they need no quotes and are no
    // patterns, and in SCRAM they need no escapes, which some clients forget.
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9._@]{0,62}");
    private static final List<String> RESERVED = List.of("ca", "server", "peer");

    private final Catalogue catalogue;
    private final BooleanSupplier isLoaded;
    private final Supplier<RegistryEditor> editor;
    private final AtomicReference<AccessVersion> newest =
            new AtomicReference<>(AccessVersion.UNKNOWN);
    private volatile Supplier<Registry> usersFile = Registry::getDefaultInstance;
    private volatile boolean hasLogIn = true;

    /// @param isLoaded whether `catalogue` has been current since the node's start
    public StoredAccess(
            Catalogue catalogue, BooleanSupplier isLoaded, Supplier<RegistryEditor> editor) {
        this.catalogue = catalogue;
        this.isLoaded = isLoaded;
        this.editor = editor;
    }

    // A node that repairs its files replays the catalogue, and must not go back with it.
    AccessVersion version() {
        AccessVersion used = Objects.requireNonNull(newest.get());
        boolean isCurrent = used.isLoaded() || isLoaded.getAsBoolean();
        Registry known = catalogue.state().getRegistry();
        if (used.isLoaded() == isCurrent && known.getRevision() <= used.registry().getRevision()) {
            return used;
        }
        AccessVersion next = isCurrent ? AccessVersion.of(known) : AccessVersion.early(known);
        return newest.compareAndSet(used, next) ? next : version();
    }

    /// The users and rules in force; empty until the node has caught up after its start.
    public Optional<Registry> known() {
        return Optional.of(version()).filter(AccessVersion::isLoaded).map(AccessVersion::registry);
    }

    /// Tries for a short time to learn of every change before this call, and returns whether it
    /// has.
    public boolean refresh() {
        try {
            var _ = editor.get().current(Deadline.after(REFRESH));
            return true;
        } catch (CommitLogException _) {
            return false;
        }
    }

    /// Whether the default log holds hashes: its old entries keep those of deleted users.
    public boolean hasHashes() {
        return !catalogue.state().getRegistry().getSecret().isEmpty()
                || !version().registry().getSecret().isEmpty();
    }

    /// The ACL that has the rules of `file` and the stored rules.
    public ClusterAcl beside(Authorizer file) {
        return file instanceof ClusterAcl both
                ? both
                : new ClusterAcl(file, this::version, this::topics);
    }

    private Stream<String> topics() {
        return catalogue.state().getPartitionsMap().keySet().stream()
                .filter(PartitionNames::isTopic);
    }

    /// Says where the users and the secret of the node's users file are.
    public void useUsersFile(Supplier<Registry> contents) {
        usersFile = contents;
        editor.get().reports().commonConfig().useUsersFile(() -> usersOfFile().keySet());
    }

    /// Says whether one of the node's listeners takes passwords. All nodes have the same listeners.
    public void useLogIn(boolean takesPasswords) {
        hasLogIn = takesPasswords;
    }

    /// Rejects a password with which no client could log in.
    public void requireLogIn() {
        if (!hasLogIn) {
            throw Rejection.failedPrecondition(
                    "no listener of this cluster takes passwords: first give all nodes a kafka-port"
                            + " without kafka-plaintext, or one of kafka-listeners with SASL");
        }
    }

    /// The users of the node's users file. A stored user hides the one of the same name.
    public Map<String, UserEntry> usersOfFile() {
        return usersFile.get().getUsersMap();
    }

    /// Rejects the deletion of a user that a node's users file has, for that password would count.
    public void requireInNoFile(String name) {
        List<String> nodes =
                editor.get().reports().askAll().entrySet().stream()
                        .filter(node ->
                                node.getValue()
                                        .report()
                                        .filter(its ->
                                                List.copyOf(its.getUsersOfFileList())
                                                        .contains(name))
                                        .isPresent())
                        .map(Map.Entry::getKey)
                        .toList();
        if (!nodes.isEmpty() || usersOfFile().containsKey(name)) {
            throw Rejection.failedPrecondition(
                    "the users file of %s has the user %s: first delete it from every node's file, with proglog user delete --file"
                            .formatted(
                                    nodes.isEmpty() ? "this node" : String.join(", ", nodes),
                                    name));
        }
    }

    /// Whether a user may have this name.
    public static boolean isUserName(String name) {
        return USER.matcher(name).matches() && !RESERVED.contains(name);
    }

    /// Throws an `IllegalArgumentException` unless a user may have this name.
    public static void requireUserName(String name) {
        if (!isUserName(name)) {
            throw new IllegalArgumentException(
                    ("'%s' cannot be a user's name: it needs 1 to 63 letters, digits, dots,"
                                    + " hyphens, underscores or @, begins with a letter or digit,"
                                    + " and is not one of %s")
                            .formatted(name, String.join(", ", RESERVED)));
        }
    }

    /// Throws an `IllegalArgumentException` unless the cluster can store `rule`.
    public static void requireValid(RuleEntry rule) {
        RuleChecks.requireValid(rule);
    }

    /// Stores those of `rules` that are not stored yet, all or none.
    public AccessChanged add(List<RuleEntry> rules, Subject caller) {
        rules.forEach(RuleChecks::requireValid);
        AccessChanged changed =
                edit(all -> {
                    Set<RuleEntry> union = new LinkedHashSet<>(all.getRulesList());
                    union.addAll(rules);
                    return all.toBuilder().clearRules().addAllRules(union).build();
                });
        audit(changed, caller, "added", rules);
        List<String> warnings = rules.stream().flatMap(RuleChecks::warnings).distinct().toList();
        warnings.forEach(warning -> logger.warn("{}", warning));
        return changed.toBuilder().addAllWarnings(warnings).build();
    }

    /// Removes `rules`, if they are stored.
    public AccessChanged remove(Set<RuleEntry> rules, Subject caller) {
        AccessChanged changed =
                edit(all ->
                        all.toBuilder()
                                .clearRules()
                                .addAllRules(
                                        all.getRulesList().stream()
                                                .filter(one -> !rules.contains(one))
                                                .toList())
                                .build());
        audit(changed, caller, "removed", List.copyOf(rules));
        return changed;
    }

    private static void audit(
            AccessChanged changed, Subject caller, String verb, List<RuleEntry> rules) {
        if (changed.getHasChanged()) {
            for (RuleLine line : RuleLines.show(rules)) {
                audit.info(
                        "{} subject=\"{}\" rule=\"{}\"",
                        verb,
                        caller,
                        VisibleText.brief(
                                String.join(
                                        ", ",
                                        line.getPrincipal(),
                                        line.getObject(),
                                        line.getAction())));
            }
        }
    }

    /// The registry with every change that was committed before this call.
    public Registry current() {
        Registry all = editor.get().current(Deadline.never());
        Mandate.check();
        return all;
    }

    /// The nodes that have not confirmed that they use `registry`. Waits some seconds at most.
    public List<String> lagging(Registry registry) {
        return editor.get().awaitSpread(registry.getRevision());
    }

    /// Sentences about the nodes whose `files`, as `CommonConfig` names them, differ.
    public List<String> differences(String... files) {
        NodeStatuses reports = editor.get().reports();
        Differences all = reports.differences();
        return reports.nodes().stream()
                .<Map<String, String>>map(node -> all.of(node.name()))
                .flatMap(found -> Stream.of(files).map(found::get))
                .filter(Objects::nonNull)
                .toList();
    }

    /// Lets the idempotent `change` edit the user `name`: the stored one, or else that of the file,
    /// or else one without credentials. A user that is left without credentials is deleted.
    public AccessChanged changeUser(String name, UnaryOperator<UserEntry> change, Subject caller) {
        return changeUsers(caller).apply(name, change).get();
    }

    /// Returns a [#changeUser] for the users of one request, and for one thread. Asking for the
    /// first result makes one change of the catalogue for all users so far.
    public BiFunction<String, UnaryOperator<UserEntry>, Supplier<AccessChanged>> changeUsers(
            Subject caller) {
        Batch batch = new Batch();
        return (name, change) -> {
            Supplier<AccessChanged> outcome = batch.add(name, ofUser(name, change));
            return () -> {
                AccessChanged changed = outcome.get();
                if (changed.getHasChanged()) {
                    audit.info("changed subject=\"{}\" user=\"{}\"", caller, name);
                }
                return changed;
            };
        };
    }

    private UnaryOperator<Registry> ofUser(String name, UnaryOperator<UserEntry> change) {
        requireUserName(name);
        Registry file = usersFile.get();
        UserEntry absent = UserEntry.newBuilder().setPasswordId(Passwords.newId()).build();
        // With the file's secret, the salts of users that do not exist stay as they are.
        String secret =
                file.getSecret().isEmpty()
                        ? HexFormat.of().formatHex(Passwords.random(SECRET_BYTES))
                        : file.getSecret();
        return all -> {
            UserEntry user =
                    change.apply(all.getUsersOrDefault(name, file.getUsersOrDefault(name, absent)));
            return user.getCredentialsCount() == 0
                    ? all.toBuilder().removeUsers(name).build()
                    : all.toBuilder()
                            .putUsers(name, user)
                            .setSecret(all.getSecret().isEmpty() ? secret : all.getSecret())
                            .build();
        };
    }

    private AccessChanged edit(UnaryOperator<Registry> wanted) {
        return new Batch().add("the rules", wanted).get();
    }

    // The edits of one request, which also share the wait for the other nodes.
    private final class Batch {
        private final Edits<RegistryDraft> edits = editor.get().edits(false);
        private final Map<Long, List<String>> lagging = new HashMap<>(); // by revision

        Supplier<AccessChanged> add(String key, UnaryOperator<Registry> wanted) {
            AccessChanged.Builder result = AccessChanged.newBuilder();
            UnaryOperator<Registry> checked =
                    before -> {
                        Registry after = wanted.apply(before);
                        requireRoom(before, after);
                        result.setHasChanged(result.getHasChanged() || !after.equals(before));
                        return after;
                    };
            Supplier<Long> revision = edits.add(key, draft -> draft.edit(checked));
            return () ->
                    withLagging(
                            result,
                            lagging.computeIfAbsent(revision.get(), editor.get()::awaitSpread));
        }
    }

    private static AccessChanged withLagging(AccessChanged.Builder result, List<String> lagging) {
        if (!lagging.isEmpty() && result.getHasChanged()) {
            logger.warn(
                    "these nodes have not confirmed a change of users or rules, and may still use"
                            + " the old ones: {}",
                    String.join(", ", lagging));
        }
        return result.addAllLaggingNodes(lagging).setNamesSilentNodes(true).build();
    }

    static void requireRoom(Registry before, Registry after) {
        if (bytes(after) > Math.max(MAX_BYTES, bytes(before))) {
            throw Rejection.failedPrecondition(
                    "the stored users and rules would exceed %s bytes: delete some, or use prefixes"
                            .formatted(MAX_BYTES));
        }
    }

    // The settings of groups have a limit of their own.
    public static int bytes(Registry registry) {
        return registry.toBuilder().clearGroups().build().getSerializedSize();
    }
}
