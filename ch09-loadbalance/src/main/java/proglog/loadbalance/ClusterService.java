package proglog.loadbalance;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import proglog.Consistency;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.OffsetOutOfRangeException;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.GetPositionRequest;
import proglog.cluster.v1.GetPositionResponse;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;
import proglog.cluster.v1.WatchServersRequest;
import proglog.cluster.v1.WatchServersResponse;
import proglog.consensus.OwnedPositions;
import proglog.consensus.PositionKey;
import proglog.consensus.ReplicatedLog;
import proglog.grpc.CallThread;
import proglog.grpc.LogService;
import proglog.security.Action;
import proglog.security.PrincipalName;
import proglog.security.Subject;

/// The service `cluster.v1.Cluster`: tells clients the servers of the cluster, and keeps the
/// committed offsets of each principal's consumers. Thread-safe. Does not close the log.
public final class ClusterService extends ClusterGrpc.ClusterImplBase {

    private final ReplicatedLog log;

    /// Serves the cluster of `log`.
    public ClusterService(ReplicatedLog log) {
        this.log = log;
    }

    /// The permissions that its methods require, for [proglog.security.Security#guard].
    public static Map<String, List<Action>> actions() {
        // Producers need the first one, too: they look for the leader.
        return Map.of(
                "cluster.v1.Cluster/WatchServers", List.of(Action.CONSUME, Action.PRODUCE),
                "cluster.v1.Cluster/SavePosition", List.of(Action.CONSUME),
                "cluster.v1.Cluster/GetPosition", List.of(Action.CONSUME),
                "cluster.v1.Cluster/ListPositions", List.of(Action.CONSUME));
    }

    /// This service for a server whose ACL has no operators: it rejects a call that names an owner.
    BindableService withoutOperators() {
        ServerInterceptor guard =
                new ServerInterceptor() {
                    @Override
                    public <Q, A> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                        if (!headers.containsKey(ConsumerOffsets.OWNER)) {
                            return next.startCall(call, headers);
                        }
                        call.close(
                                Status.PERMISSION_DENIED.withDescription(
                                        "on this server, only its owner changes a position"),
                                new Metadata());
                        return new ServerCall.Listener<>() {};
                    }
                };
        return () -> ServerInterceptors.intercept(this, guard);
    }

    private static String caller() {
        return Subject.current().map(PrincipalName::whole).orElse("");
    }

    @Override
    public void watchServers(
            WatchServersRequest request, StreamObserver<WatchServersResponse> answers) {
        ServersStream.start(
                log.consensus(), (ServerCallStreamObserver<WatchServersResponse>) answers);
    }

    @Override
    public void savePosition(
            SavePositionRequest request, StreamObserver<SavePositionResponse> answers) {
        answer(
                answers,
                () -> {
                    if (isStale(request)) {
                        return SavePositionResponse.newBuilder().setIsStale(true).build();
                    }
                    new OwnedPositions(log.positions())
                            .save(
                                    caller(),
                                    request.getName(),
                                    request.getOffset(),
                                    () -> {},
                                    LogService.deadline());
                    return SavePositionResponse.getDefaultInstance();
                });
    }

    /// Whether the log has lost the record that the consumer of `request` has read last. It blocks.
    public boolean isStale(SavePositionRequest request) {
        // Only a linearizable read is sure of a loss, and it takes longer.
        return request.hasPreviousTimeNanos()
                && isStale(request, Consistency.LOCAL)
                && isStale(request, Consistency.LINEARIZABLE);
    }

    private boolean isStale(SavePositionRequest request, Consistency consistency) {
        try {
            return !log.read(request.getOffset() - 1, consistency, LogService.deadline())
                    .appendedAt()
                    .equals(Instant.EPOCH.plusNanos(request.getPreviousTimeNanos()));
        } catch (OffsetOutOfRangeException outside) {
            return request.getOffset() > outside.range().next();
        } catch (CorruptLogException _) { // the consumer does not need the record any more
            return false;
        }
    }

    @Override
    public void getPosition(
            GetPositionRequest request, StreamObserver<GetPositionResponse> answers) {
        answer(answers, () -> find(caller(), request));
    }

    /// The response to `request` for the principal `owner`. It blocks.
    public GetPositionResponse find(String owner, GetPositionRequest request) {
        var response = GetPositionResponse.newBuilder();
        new OwnedPositions(log.positions())
                .find(owner, request.getName(), LogService.deadline())
                .ifPresent(response::setOffset);
        return response.build();
    }

    @Override
    public void listPositions(
            ListPositionsRequest request, StreamObserver<ListPositionsResponse> answers) {
        answer(answers, () -> list(caller(), LogService.deadline()));
    }

    /// All positions. It blocks.
    public PositionList positions(Deadline deadline) {
        return PositionList.of(list("", deadline));
    }

    /// All positions, in a response to the principal `caller`. It blocks.
    public ListPositionsResponse list(String caller, Deadline deadline) {
        var response = ListPositionsResponse.newBuilder().setCaller(PositionKey.shortOwner(caller));
        for (OwnedPositions.Entry one : OwnedPositions.list(log.positions().all(deadline))) {
            response.addPositionsBuilder()
                    .setName(one.key().name())
                    .setOwner(one.key().owner())
                    .setOffset(one.offset())
                    .setIsReplaced(one.isReplaced());
        }
        return response.build();
    }

    private static <A> void answer(StreamObserver<A> answers, Supplier<A> work) {
        A answer = CallThread.run(work);
        answers.onNext(answer);
        answers.onCompleted();
    }
}
