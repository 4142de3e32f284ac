package proglog.topics.replicas;

import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.GetPositionRequest;
import proglog.cluster.v1.GetPositionResponse;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;
import proglog.consensus.ReplicatedLog;
import proglog.grpc.LogService;
import proglog.loadbalance.ClusterService;
import proglog.topics.groups.GroupStore;

/// The positions in a partition: those that its consumers have saved, and in a list also those of
/// consumer groups. Thread-safe.
final class PositionsService extends ClusterGrpc.ClusterImplBase {

    private final PositionRoom room;
    private final ClusterService own;
    private final Supplier<Map<String, Long>> ofGroups;

    PositionsService(ReplicatedLog log, PositionRoom room, Supplier<Map<String, Long>> ofGroups) {
        this.room = room;
        this.own = new ClusterService(log);
        this.ofGroups = ofGroups;
    }

    /// Returns `name`, unless it is that of a group's position.
    private static String ofConsumer(String name) {
        if (name.startsWith(GroupStore.PREFIX)) {
            throw new IllegalArgumentException(
                    "a name that begins with '%s' is that of a consumer group: reset it with proglog positions --reset, or delete it with kafka-consumer-groups"
                            .formatted(GroupStore.PREFIX));
        }
        return name;
    }

    @Override
    public void savePosition(
            SavePositionRequest request, StreamObserver<SavePositionResponse> responses) {
        String principal = CallPrincipal.current();
        Calls.respond(
                responses,
                () -> {
                    String name = ofConsumer(request.getName());
                    if (own.isStale(request)) {
                        return SavePositionResponse.newBuilder().setIsStale(true).build();
                    }
                    room.save(principal, name, request.getOffset(), LogService.deadline());
                    return SavePositionResponse.getDefaultInstance();
                });
    }

    @Override
    public void getPosition(
            GetPositionRequest request, StreamObserver<GetPositionResponse> responses) {
        String principal = CallPrincipal.current();
        Calls.respond(responses, () -> own.find(principal, request));
    }

    /// Deletes the position `name` for the principal of the current call.
    void delete(String name) {
        room.delete(CallPrincipal.current(), ofConsumer(name), LogService.deadline());
    }

    @Override
    public void listPositions(
            ListPositionsRequest request, StreamObserver<ListPositionsResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    var list = own.list(CallPrincipal.current(), LogService.deadline()).toBuilder();
                    try {
                        ofGroups.get()
                                .forEach((name, offset) ->
                                        list.addPositionsBuilder().setName(name).setOffset(offset));
                    } catch (LogUnavailableException failure) {
                        if (!request.getAcceptsOmission()) {
                            throw failure;
                        }
                        list.setOmission("consumer groups are left out: " + failure.getMessage());
                    }
                    return list.build();
                });
    }
}
