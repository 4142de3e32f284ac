package proglog.cli.local;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.remote.ClusterConnection;
import proglog.cli.remote.ServerOptions;
import proglog.grpc.Failures;
import proglog.grpc.NotPermittedException;
import proglog.grpc.cli.WaitNotice;
import proglog.security.Authorizer;
import proglog.text.VisibleText;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ChangeUserRequest;
import proglog.topics.v1.CheckAccessRequest;
import proglog.topics.v1.CheckAccessResponse;
import proglog.topics.v1.ImportRulesRequest;
import proglog.topics.v1.ListAccessRequest;
import proglog.topics.v1.ListAccessResponse;
import proglog.topics.v1.RuleLine;

/// The users and rules of the cluster that a command addresses. Not thread-safe.
final class ClusterAccess implements AutoCloseable {

    private static final Duration CALL = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final ClusterConnection connection;
    private final AccessGrpc.AccessBlockingStub calls;
    private final String name;
    private final String policy;
    private final PrintWriter err;

    private ClusterAccess(ServerOptions server, String name, String policy, PrintWriter err)
            throws IOException {
        this.connection = server.cluster();
        this.calls = AccessGrpc.newBlockingStub(server.withHeaders(connection.channel()));
        this.name = name;
        this.policy = policy;
        this.err = err;
    }

    static ClusterAccess connect(ServerOptions server, ClusterDirectory local, PrintWriter err)
            throws IOException {
        String policy =
                server.isLocal() ? local.accessPolicy().toString() : "the nodes' acl-policy-file";
        return new ClusterAccess(server, server.description(), policy, err);
    }

    /// Which cluster this is, for a message.
    String name() {
        return name;
    }

    ListAccessResponse list() {
        return list(ListAccessRequest.getDefaultInstance());
    }

    private ListAccessResponse list(ListAccessRequest request) {
        return read(stub -> stub.listAccess(request));
    }

    CheckAccessResponse check(RuleLine request) {
        return read(stub ->
                stub.checkAccess(CheckAccessRequest.newBuilder().setRequest(request).build()));
    }

    private <T> T read(Function<AccessGrpc.AccessBlockingStub, T> call) {
        Deadline end = Deadline.after(PATIENCE);
        while (true) {
            try {
                return call.apply(calls.withDeadlineAfter(CALL));
            } catch (StatusRuntimeException failure) {
                if (failure.getStatus().getCode() != Status.Code.UNAVAILABLE || !end.pause(PAUSE)) {
                    throw explained(failure);
                }
            }
        }
    }

    /// Like [#list], and tells the user if the result may be stale, or some node may not use it.
    ListAccessResponse listToShow() {
        ListAccessResponse all = list(ListAccessRequest.newBuilder().setAsksAllNodes(true).build());
        if (all.getLaggingNodesCount() > 0 && !all.getIsStale()) {
            note(
                    "these nodes have not confirmed the stored users and rules, and may use older"
                            + " ones: "
                            + String.join(", ", all.getLaggingNodesList()));
        }
        List.copyOf(all.getNotesList()).forEach(this::note);
        if (all.getIsStale()) {
            note("no majority of the nodes has confirmed this list, so it may be stale");
        }
        return all;
    }

    /// Returns whether anything has changed.
    boolean change(ChangeUserRequest request) {
        return change(stub -> stub.changeUser(request), _ -> {});
    }

    /// Returns whether anything has changed.
    boolean change(ChangeRulesRequest request, Consumer<RuleLine> removed) {
        return change(stub -> stub.changeRules(request), removed);
    }

    /// Returns whether anything has changed.
    boolean change(ImportRulesRequest request) {
        return change(stub -> stub.importRules(request), _ -> {});
    }

    /// Runs `removal`. If there is nothing to remove, an earlier removal may still not have reached
    /// every node, and the user is told so.
    void removing(Runnable removal) {
        try {
            removal.run();
        } catch (IllegalArgumentException absent) {
            var _ = listToShow();
            throw absent;
        }
    }

    private boolean change(
            Function<AccessGrpc.AccessBlockingStub, AccessChanged> call,
            Consumer<RuleLine> removed) {
        AccessChanged changed;
        try {
            changed = call.apply(calls.withDeadlineAfter(CALL));
        } catch (StatusRuntimeException failure) {
            throw mayHaveArrived(failure)
                    ? new OutcomeUnknownException(
                            "%s has not confirmed the change, and may still make it; run the command again"
                                    .formatted(name),
                            failure)
                    : explained(failure);
        }
        changed.getRemovedList().forEach(removed);
        List.copyOf(changed.getWarningsList()).forEach(warning -> note("warning: " + warning));
        if (changed.getLaggingNodesCount() > 0) {
            throw new OutcomeUnknownException(
                    "the change is stored in %s, but these nodes have not confirmed it: %s. A node that is cut off keeps the old users and rules: stop it or reconnect it; a stopped node loads the change when it starts. proglog acl list names such nodes until they have it"
                            .formatted(name, String.join(", ", changed.getLaggingNodesList())));
        }
        return changed.getHasChanged();
    }

    // A node that rejects a call gives details.
    private static boolean mayHaveArrived(StatusRuntimeException failure) {
        return Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED)
                        .contains(failure.getStatus().getCode())
                && StatusProto.fromStatusAndTrailers(failure.getStatus(), failure.getTrailers())
                                .getDetailsCount()
                        == 0;
    }

    private RuntimeException explained(StatusRuntimeException failure) {
        RuntimeException known = Failures.of(failure);
        return failure.getStatus().getCode() == Status.Code.PERMISSION_DENIED
                ? new NotPermittedException(
                        "%s; a list needs inspect on *; to allow changes, add this line to %s: p, <name>, %s, manage"
                                .formatted(known.getMessage(), policy, Authorizer.ACCESS),
                        failure)
                : known;
    }

    void note(String text) {
        WaitNotice.end();
        err.println("proglog: " + VisibleText.line(text));
        err.flush();
    }

    @Override
    public void close() {
        connection.close();
    }
}
