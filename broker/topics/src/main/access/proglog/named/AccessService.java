package proglog.named;

import io.grpc.stub.StreamObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import proglog.named.v1.AccessChanged;
import proglog.named.v1.AccessGrpc;
import proglog.named.v1.ChangeRulesRequest;
import proglog.named.v1.ChangeUserRequest;
import proglog.named.v1.ListAccessRequest;
import proglog.named.v1.ListAccessResponse;
import proglog.named.v1.Registry;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleLine;
import proglog.named.v1.UserEntry;
import proglog.security.AclEntry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.PrincipalName;
import proglog.security.Subject;

/// The service `named.v1.Access`, for `proglog user` and `proglog acl`. Thread-safe.
final class AccessService extends AccessGrpc.AccessImplBase {

    private static final String LIST = AccessGrpc.getListAccessMethod().getFullMethodName();

    private final StoredAccess stored;
    private final ClusterAcl acl;
    private final String node;

    AccessService(StoredAccess stored, ClusterAcl acl, String node) {
        this.stored = stored;
        this.acl = acl;
        this.node = node;
    }

    static Map<String, List<Action>> actions() {
        return Map.of(
                LIST,
                List.of(Action.INSPECT),
                AccessGrpc.getChangeUserMethod().getFullMethodName(),
                List.of(Action.MANAGE),
                AccessGrpc.getChangeRulesMethod().getFullMethodName(),
                List.of(Action.MANAGE));
    }

    /// The object of `method`, if this service has it. The list checks its caller itself.
    static Optional<String> object(String method) {
        return method.startsWith(AccessGrpc.SERVICE_NAME + "/")
                ? Optional.of(method.equals(LIST) ? Authorizer.ANYTHING : Authorizer.ACCESS)
                : Optional.empty();
    }

    private static Subject caller() {
        return Subject.current()
                .orElseThrow(() ->
                        Rejection.failedPrecondition(
                                "this node has no log-in and no ACL, because proglog dev"
                                        + " lets every client do everything; proglog up starts"
                                        + " a cluster with both"));
    }

    @Override
    public void listAccess(
            ListAccessRequest request, StreamObserver<ListAccessResponse> responses) {
        Calls.respond(responses, () -> list(caller()));
    }

    private ListAccessResponse list(Subject caller) {
        if (!acl.permits(caller, Authorizer.ACCESS, Action.MANAGE)) {
            new CallerPermissions(acl, caller).require(Authorizer.EVERYTHING, Action.INSPECT, LIST);
        }
        boolean isStale = !stored.refresh();
        Registry all = stored.known().orElseGet(stored::current);
        ListAccessResponse.Builder list =
                ListAccessResponse.newBuilder()
                        .setNode(node)
                        .setIsStale(isStale)
                        .addAllRules(RuleLines.show(all.getRulesList()));
        for (AclEntry entry : acl.entries()) {
            RuleLine.Builder line =
                    entry.isAllowed()
                            ? list.addAllowedByFileBuilder()
                            : list.addDeniedByFileBuilder();
            line.setPrincipal(entry.subject().name())
                    .setObject(entry.object())
                    .setAction(entry.action().policyName());
        }
        Set<String> ofFile = stored.usersOfFile().keySet();
        Set<String> names = new TreeSet<>(ofFile);
        names.addAll(all.getUsersMap().keySet());
        for (String name : names) {
            list.addUsersBuilder()
                    .setName(name)
                    .setIsStored(all.containsUsers(name))
                    .setIsInFile(ofFile.contains(name))
                    .setHasOldPassword(
                            all.containsUsers(name)
                                    && all.getUsersOrThrow(name).getPreviousId() != 0);
        }
        return list.build();
    }

    @Override
    public void changeUser(ChangeUserRequest request, StreamObserver<AccessChanged> responses) {
        Calls.respond(responses, () -> change(request, caller()));
    }

    private AccessChanged change(ChangeUserRequest request, Subject caller) {
        String name = request.getName();
        StoredAccess.requireUserName(name);
        boolean isStored = stored.current().containsUsers(name);
        boolean isInFile = stored.usersOfFile().containsKey(name);
        boolean adds = request.getStep() == ChangeUserRequest.Step.STEP_ADD;
        if (adds == (isStored || isInFile)) {
            throw adds ? exists(name) : unknown(name);
        }
        if (isInFile && request.getStep() == ChangeUserRequest.Step.STEP_DELETE) {
            throw Rejection.failedPrecondition(
                    "the users file of %s has the user %s: first delete it from every node's file, with --file"
                            .formatted(node, name));
        }
        if (!isStored && request.getStep() == ChangeUserRequest.Step.STEP_RETIRE) {
            return AccessChanged.getDefaultInstance();
        }
        AccessChanged.Builder changed = stored.changeUser(name, step(request), caller).toBuilder();
        if (isInFile && !isStored) {
            changed.addWarnings(
                    "the cluster now stores %s, and ignores that user's line in the nodes' users files"
                            .formatted(name));
        }
        return changed.build();
    }

    private static UnaryOperator<UserEntry> step(ChangeUserRequest request) {
        String password = request.getPassword();
        return user -> {
            boolean isAbsent = user.getCredentialsCount() == 0;
            return switch (request.getStep()) {
                case STEP_ADD -> {
                    Passwords.check(password);
                    if (!isAbsent && !Passwords.matches(user.getCredentialsList(), password)) {
                        throw exists(request.getName());
                    }
                    yield Passwords.replace(user, password);
                }
                case STEP_REPLACE, STEP_ROTATE -> {
                    Passwords.check(password);
                    if (isAbsent) {
                        throw unknown(request.getName());
                    }
                    yield request.getStep() == ChangeUserRequest.Step.STEP_ROTATE
                            ? Passwords.rotate(user, password)
                            : Passwords.replace(user, password);
                }
                case STEP_RETIRE -> Passwords.retire(user);
                case STEP_DELETE -> UserEntry.getDefaultInstance();
                case STEP_UNSPECIFIED, UNRECOGNIZED ->
                        throw new IllegalArgumentException("this node does not know such a change");
            };
        };
    }

    private static RuntimeException exists(String name) {
        return new IllegalArgumentException(
                "the user '%s' exists; proglog user passwd changes the password".formatted(name));
    }

    private static RuntimeException unknown(String name) {
        return new IllegalArgumentException("no user '%s' in the cluster".formatted(name));
    }

    @Override
    public void changeRules(ChangeRulesRequest request, StreamObserver<AccessChanged> responses) {
        Calls.respond(
                responses,
                () ->
                        request.getRemoves()
                                ? remove(request.getRulesList(), caller())
                                : add(request.getRulesList(), caller()));
    }

    private AccessChanged add(List<RuleLine> lines, Subject caller) {
        List<RuleEntry> rules =
                lines.stream().flatMap(line -> RuleLines.parse(line).stream()).toList();
        AccessChanged.Builder changed = stored.add(rules, caller).toBuilder();
        for (RuleLine line : lines) {
            if (!isAllowed(line) && stored.known().isPresent()) {
                changed.addWarnings(
                        "the policy file of %s denies '%s', and a denial wins"
                                .formatted(node, text(line)));
            }
        }
        return changed.build();
    }

    private AccessChanged remove(List<RuleLine> lines, Subject caller) {
        List<RuleEntry> all = stored.current().getRulesList();
        Set<RuleEntry> ofFile = Set.copyOf(acl.ofFile(true));
        Set<RuleEntry> removed = new HashSet<>();
        for (RuleLine line : lines) {
            List<RuleEntry> named = RuleLines.parse(line);
            if (named.stream().anyMatch(ofFile::contains)
                    && all.stream().map(RuleLines::plain).noneMatch(named::contains)) {
                throw Rejection.failedPrecondition(
                        "'%s' comes from the policy file of %s: remove its line from every node's file"
                                .formatted(text(line), node));
            }
            List<RuleEntry> found =
                    all.stream().filter(one -> named.contains(RuleLines.plain(one))).toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException(
                        "the cluster stores no rule '%s', so nothing was removed; see proglog acl list"
                                .formatted(text(line)));
            }
            removed.addAll(found);
        }
        AccessChanged.Builder changed = stored.remove(removed, caller).toBuilder();
        lines.stream()
                .filter(this::isAllowed)
                .forEach(line ->
                        changed.addWarnings(
                                "another rule still allows '%s'; see proglog acl list"
                                        .formatted(text(line))));
        return changed.build();
    }

    private boolean isAllowed(RuleLine line) {
        Subject subject = new Subject(PrincipalName.of(line.getPrincipal()));
        return RuleLines.parse(line).stream()
                .allMatch(rule ->
                        acl.allows(
                                subject, rule.getResource(), rule.getName(), rule.getOperation()));
    }

    private static String text(RuleLine line) {
        return String.join(" ", line.getPrincipal(), line.getObject(), line.getAction());
    }
}
