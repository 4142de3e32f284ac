package proglog.named;

import io.grpc.stub.StreamObserver;
import java.util.LinkedHashMap;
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

/// The positions in a partition: those that its consumers have saved, and in a list also those of
/// consumer groups. Thread-safe.
final class PositionsService extends ClusterGrpc.ClusterImplBase {

    private final ReplicatedLog log;
    private final PositionRoom room;
    private final ClusterService own;
    private final Supplier<Map<String, Long>> ofGroups;

    PositionsService(ReplicatedLog log, PositionRoom room, Supplier<Map<String, Long>> ofGroups) {
        this.log = log;
        this.room = room;
        this.own = new ClusterService(log);
        this.ofGroups = ofGroups;
    }

    /// Returns `name`, unless it is that of a group's position.
    static String ofConsumer(String name) {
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
                    room.save(
                            log.positions(),
                            principal,
                            name,
                            request.getOffset(),
                            LogService.deadline());
                    return SavePositionResponse.getDefaultInstance();
                });
    }

    @Override
    public void getPosition(
            GetPositionRequest request, StreamObserver<GetPositionResponse> responses) {
        own.getPosition(request, responses);
    }

    @Override
    public void listPositions(
            ListPositionsRequest request, StreamObserver<ListPositionsResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    Map<String, Long> all =
                            new LinkedHashMap<>(log.positions().all(LogService.deadline()));
                    var list = ListPositionsResponse.newBuilder();
                    try {
                        all.putAll(ofGroups.get());
                    } catch (LogUnavailableException failure) {
                        if (!request.getAcceptsOmission()) {
                            throw failure;
                        }
                        list.setOmission("consumer groups are left out: " + failure.getMessage());
                    }
                    all.forEach((name, offset) ->
                            list.addPositionsBuilder().setName(name).setOffset(offset));
                    return list.build();
                });
    }
}
