package proglog.topics;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import proglog.Deadline;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.GetPositionRequest;
import proglog.cluster.v1.GetPositionResponse;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;
import proglog.cluster.v1.WatchServersRequest;
import proglog.cluster.v1.WatchServersResponse;
import proglog.consensus.ClusterNode;
import proglog.consensus.NotLeaderException;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.grpc.Failures;
import proglog.grpc.LogService;
import proglog.loadbalance.ClusterService;
import proglog.logs.v1.LogsGrpc;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.PositionRoom;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PositionChange;

/// The service `cluster.v1.Cluster` of the default log. A follower forwards a change of a position
/// to the leader, as it does in a partition: the client may have no route to the leader.
/// Thread-safe.
final class DefaultLogService extends ClusterGrpc.ClusterImplBase {

    private final PositionOwners owners;
    private final PositionRoom room;
    private final ClusterService own;
    private final PeerNetwork network;

    /// @param network the group on which nodes serve `named.v1.Nodes`
    DefaultLogService(ReplicatedLog log, PositionOwners owners, PeerNetwork network) {
        this.owners = owners;
        this.room =
                new PositionRoom(log.positions(), owners.routes().node().reports()::keepsOwners);
        this.own = new ClusterService(log);
        this.network = network;
    }

    /// Makes `change`, if this node leads.
    void changeHere(PositionChange change, Deadline deadline) {
        if (change.hasOffset()) {
            room.save(change.getPrincipal(), change.getName(), change.getOffset(), deadline);
        } else {
            room.delete(change.getPrincipal(), change.getName(), deadline);
        }
    }

    /// Deletes the position `name` for the client of the current call.
    void delete(String name) {
        String owner = owners.ofCall("", LogsGrpc.getDeletePositionMethod());
        change(
                PositionChange.newBuilder().setName(name).setPrincipal(owner).build(),
                LogService.deadline());
    }

    /// Makes `change` on the leader.
    private void change(PositionChange change, Deadline deadline) {
        try {
            changeHere(change, deadline);
        } catch (NotLeaderException refused) {
            ClusterNode leader = refused.leader().orElseThrow(() -> refused);
            long nanos = deadline.atMost(CatalogueEditor.PATIENCE).remainingNanos();
            try {
                var _ =
                        NodesGrpc.newBlockingStub(network.channel(leader.raftAddress()))
                                .withDeadlineAfter(Duration.ofNanos(nanos))
                                .changePosition(change);
            } catch (StatusRuntimeException failure) {
                boolean isStarting = failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
                throw isStarting ? refused : Failures.of(failure);
            }
        }
    }

    @Override
    public void savePosition(
            SavePositionRequest request, StreamObserver<SavePositionResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    String owner = owners.ofCall("", ClusterGrpc.getSavePositionMethod());
                    if (own.isStale(request)) {
                        return SavePositionResponse.newBuilder().setIsStale(true).build();
                    }
                    change(
                            PositionChange.newBuilder()
                                    .setName(request.getName())
                                    .setOffset(request.getOffset())
                                    .setPrincipal(owner)
                                    .build(),
                            LogService.deadline());
                    return SavePositionResponse.getDefaultInstance();
                });
    }

    @Override
    public void watchServers(
            WatchServersRequest request, StreamObserver<WatchServersResponse> responses) {
        own.watchServers(request, responses);
    }

    @Override
    public void getPosition(
            GetPositionRequest request, StreamObserver<GetPositionResponse> responses) {
        Calls.respond(
                responses,
                () -> own.find(owners.ofCall("", ClusterGrpc.getGetPositionMethod()), request));
    }

    @Override
    public void listPositions(
            ListPositionsRequest request, StreamObserver<ListPositionsResponse> responses) {
        own.listPositions(request, responses);
    }
}
