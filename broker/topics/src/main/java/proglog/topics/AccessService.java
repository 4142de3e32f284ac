package proglog.topics;

import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import proglog.LogUnavailableException;
import proglog.security.AclEntry;
import proglog.security.Subject;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Explanation;
import proglog.topics.access.Need;
import proglog.topics.access.Passwords;
import proglog.topics.access.RuleChanges;
import proglog.topics.access.RuleLines;
import proglog.topics.access.StoredAccess;
import proglog.topics.catalogue.Rejection;
import proglog.topics.replicas.Calls;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ChangeUserRequest;
import proglog.topics.v1.CheckAccessRequest;
import proglog.topics.v1.CheckAccessResponse;
import proglog.topics.v1.Credential;
import proglog.topics.v1.ImportRulesRequest;
import proglog.topics.v1.ListAccessRequest;
import proglog.topics.v1.ListAccessResponse;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleLine;
import proglog.topics.v1.UserEntry;

/// The service `named.v1.Access`, for `proglog user` and `proglog acl`. Thread-safe.
final class AccessService extends AccessGrpc.AccessImplBase {

    private static final String[] ACL_FILES = {"ACL model file", "ACL policy file"};
    private static final String USERS_FILE = "users file";

    private final StoredAccess stored;
    private final ClusterAcl acl;
    private final String node;

    AccessService(StoredAccess stored, ClusterAcl acl, String node) {
        this.stored = stored;
        this.acl = acl;
        this.node = node;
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
        Calls.respond(responses, () -> list(request));
    }

    // Returns whether the node has caught up. If it has, the check sees the current rules.
    private boolean refreshFor(MethodDescriptor<?, ?> method) {
        var _ = caller();
        boolean isCurrent = stored.refresh();
        CallerPermissions.inCall(acl).require(Need.SEE_ACCESS, "", method);
        return isCurrent;
    }

    private ListAccessResponse list(ListAccessRequest request) {
        boolean isStale = !refreshFor(AccessGrpc.getListAccessMethod());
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
        Map<String, UserEntry> ofFile = stored.usersOfFile();
        Map<String, UserEntry> users = new TreeMap<>(ofFile);
        users.putAll(all.getUsersMap());
        users.forEach((name, user) ->
                list.addUsersBuilder()
                        .setName(name)
                        .setIsStored(all.containsUsers(name))
                        .setIsInFile(ofFile.containsKey(name))
                        .setHasOldPassword(user.getPreviousId() != 0)
                        .setMayHaveSeveralPasswords(Passwords.mayHaveSeveral(user))
                        .addAllMechanisms(
                                user.getCredentialsList().stream()
                                        .map(Credential::getMechanism)
                                        .sorted()
                                        .toList()));
        list.addAllNotes(stored.differences(USERS_FILE)).addAllNotes(stored.differences(ACL_FILES));
        return list.addAllLaggingNodes(request.getAsksAllNodes() ? stored.lagging(all) : List.of())
                .build();
    }

    @Override
    public void checkAccess(
            CheckAccessRequest request, StreamObserver<CheckAccessResponse> responses) {
        Calls.respond(responses, () -> check(request.getRequest()));
    }

    private CheckAccessResponse check(RuleLine request) {
        var _ = refreshFor(AccessGrpc.getCheckAccessMethod());
        if (stored.known().isEmpty()) {
            throw new LogUnavailableException(node + " has not loaded the cluster's rules yet");
        }
        Explanation found = Explanation.ofRequest(acl, node, request);
        return CheckAccessResponse.newBuilder()
                .setIsAllowed(found.isAllowed())
                .addAllReasons(found.reasons(found.isAllowed()))
                .addAllNotes(found.notes())
                .build();
    }

    // A node with other files may decide otherwise than the stored change suggests.
    private void respond(
            MethodDescriptor<?, AccessChanged> method,
            StreamObserver<AccessChanged> responses,
            Function<Subject, AccessChanged> change,
            String... files) {
        Calls.respond(
                responses,
                () ->
                        CallerPermissions.inCall(acl)
                                .changing(method, "", () -> change.apply(caller()))
                                .toBuilder()
                                .addAllWarnings(stored.differences(files))
                                .build());
    }

    @Override
    public void changeUser(ChangeUserRequest request, StreamObserver<AccessChanged> responses) {
        respond(
                AccessGrpc.getChangeUserMethod(),
                responses,
                caller -> change(request, caller),
                USERS_FILE);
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
        if (request.getStep() == ChangeUserRequest.Step.STEP_DELETE) {
            stored.requireInNoFile(name);
        } else if (request.getStep() != ChangeUserRequest.Step.STEP_RETIRE) {
            stored.requireLogIn();
        }
        if (!isStored && request.getStep() == ChangeUserRequest.Step.STEP_RETIRE) {
            return AccessChanged.getDefaultInstance();
        }
        AccessChanged.Builder changed = stored.changeUser(name, step(request), caller).toBuilder();
        if (isInFile && !isStored) {
            changed.addWarnings(
                    "the cluster now stores %s in place of the nodes' users files; delete that user's line there"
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
        respond(
                AccessGrpc.getChangeRulesMethod(),
                responses,
                caller ->
                        request.getRemoves()
                                ? rules(caller).remove(request.getRulesList())
                                : rules(caller).add(request.getRulesList()),
                ACL_FILES);
    }

    private RuleChanges rules(Subject caller) {
        return new RuleChanges(stored, acl, node, caller);
    }

    @Override
    public void importRules(ImportRulesRequest request, StreamObserver<AccessChanged> responses) {
        respond(
                AccessGrpc.getImportRulesMethod(),
                responses,
                caller -> rules(caller).addBindings(request.getRulesList()),
                ACL_FILES);
    }
}
