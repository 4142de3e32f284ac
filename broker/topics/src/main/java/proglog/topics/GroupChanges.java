package proglog.topics;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.grpc.LogService;
import proglog.logs.v1.DeleteGroupRequest;
import proglog.logs.v1.DeleteGroupResponse;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.ResetGroupRequest;
import proglog.logs.v1.ResetGroupResponse;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.Need;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.GroupDeletion;
import proglog.topics.v1.GroupReset;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Proposed;

/// Checks that the caller may change a consumer group, and sends the change to the group
/// coordinator. The permissions are those of Kafka's port. They are checked after the node has
/// caught up with the catalogue, because the coordinator does not check them.
record GroupChanges(Routes routes, CallerPermissions permissions) {

    ResetGroupResponse reset(ResetGroupRequest request, Supplier<PartitionEntry> partition) {
        var _ = routes.current(LogService.deadline());
        require(Need.USE_GROUP, request.getGroup(), LogsGrpc.getResetGroupMethod());
        if (request.getOffset() < 0) {
            throw new IllegalArgumentException("an offset must be below 2^63");
        }
        GroupReset reset =
                GroupReset.newBuilder()
                        .setGroup(request.getGroup())
                        .setPartition(partition.get())
                        .setOffset(request.getOffset())
                        .build();
        PartitionEntry groups =
                routes.node()
                        .catalogue()
                        .find(PartitionNames.GROUPS)
                        .orElseThrow(() ->
                                Rejection.failedPrecondition("the cluster has no consumer groups"));
        send(groups, coordinator -> coordinator.resetGroup(reset));
        return ResetGroupResponse.getDefaultInstance();
    }

    DeleteGroupResponse delete(DeleteGroupRequest request) {
        Map<String, PartitionEntry> partitions = routes.current(LogService.deadline()).partitions();
        require(Need.DELETE_GROUP, request.getGroup(), LogsGrpc.getDeleteGroupMethod());
        GroupDeletion.Builder deletion = GroupDeletion.newBuilder().setGroup(request.getGroup());
        for (String name : request.getLogsList()) {
            PartitionNames.require(name);
            permissions.requireOnPartition(Need.CONSUME, name, LogsGrpc.getDeleteGroupMethod());
            PartitionEntry partition = partitions.get(name);
            if (partition == null) {
                throw Calls.unknown(name);
            }
            deletion.putTopics(partition.getId(), PartitionNames.topic(name));
        }
        PartitionEntry groups = partitions.get(PartitionNames.GROUPS);
        if (groups == null) {
            throw Status.NOT_FOUND
                    .withDescription("the cluster has no consumer groups")
                    .asRuntimeException();
        }
        send(groups, coordinator -> coordinator.deleteGroup(deletion.build()));
        return DeleteGroupResponse.getDefaultInstance();
    }

    private void require(Need need, String group, MethodDescriptor<?, ?> method) {
        GroupListing.requireName(group);
        permissions.require(need, group, method);
    }

    private void send(PartitionEntry groups, Function<NodesGrpc.NodesBlockingStub, Proposed> call) {
        var _ =
                call.apply(
                        NodesGrpc.newBlockingStub(routes.to(groups, Routes.NODES_GROUP))
                                .withDeadlineAfter(CatalogueEditor.PATIENCE));
    }
}
