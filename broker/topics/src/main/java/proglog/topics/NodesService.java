package proglog.topics;

import io.grpc.stub.StreamObserver;
import proglog.LogUnavailableException;
import proglog.grpc.LogService;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.groups.GroupStore;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.Claims;
import proglog.topics.v1.DrainRequest;
import proglog.topics.v1.GroupDeletion;
import proglog.topics.v1.GroupPage;
import proglog.topics.v1.GroupPositions;
import proglog.topics.v1.GroupQuery;
import proglog.topics.v1.GroupReset;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.PositionChange;
import proglog.topics.v1.Proposed;
import proglog.topics.v1.Quorum;
import proglog.topics.v1.QuorumRequest;
import proglog.topics.v1.ReadCatalogueRequest;
import proglog.topics.v1.ReportNotice;
import proglog.topics.v1.ReportRequest;

/// Serves the other nodes' requests about partitions. Thread-safe.
final class NodesService extends NodesGrpc.NodesImplBase {

    private final Routes routes;
    private final DefaultLogService defaultLog;

    NodesService(Routes routes, DefaultLogService defaultLog) {
        this.routes = routes;
        this.defaultLog = defaultLog;
    }

    @Override
    public void changePosition(PositionChange change, StreamObserver<Proposed> responses) {
        acknowledge(responses, () -> defaultLog.changeHere(change, LogService.deadline()));
    }

    @Override
    public void listGroupPositions(
            PartitionEntry partition, StreamObserver<GroupPositions> responses) {
        Calls.respond(
                responses,
                () -> {
                    var positions = currentGroups().positions(partition);
                    return GroupPositions.newBuilder().putAllPositions(positions).build();
                });
    }

    @Override
    public void resetGroup(GroupReset reset, StreamObserver<Proposed> responses) {
        acknowledge(
                responses,
                () ->
                        groups().reset(
                                        reset,
                                        LogService.deadline().atMost(CatalogueEditor.PATIENCE)));
    }

    @Override
    public void deleteGroup(GroupDeletion deletion, StreamObserver<Proposed> responses) {
        acknowledge(responses, () -> groups().delete(deletion, LogService.deadline()));
    }

    @Override
    public void readGroups(GroupQuery query, StreamObserver<GroupPage> responses) {
        Calls.respond(responses, () -> currentGroups().page(query));
    }

    private static void acknowledge(StreamObserver<Proposed> responses, Runnable work) {
        Calls.respond(
                responses,
                () -> {
                    work.run();
                    return Proposed.getDefaultInstance();
                });
    }

    private GroupStore currentGroups() {
        GroupStore groups = groups();
        LogService.deadline().await(groups.consensus().barrier());
        return groups;
    }

    private GroupStore groups() {
        return routes.node()
                .catalogue()
                .find(PartitionNames.GROUPS)
                .flatMap(routes::here)
                .orElseThrow(() -> new LogUnavailableException("the consumer groups have moved"))
                .groups();
    }

    @Override
    public void report(ReportRequest request, StreamObserver<NodeReport> responses) {
        Calls.respond(responses, () -> routes.reconciler().report(request));
    }

    @Override
    public void announceReport(ReportNotice notice, StreamObserver<Proposed> responses) {
        routes.node().reports().poll(notice.getNode());
        Calls.respond(responses, Proposed::getDefaultInstance);
    }

    @Override
    public void drain(DrainRequest request, StreamObserver<Proposed> responses) {
        routes.node().isDraining().set(request.getIsDraining());
        Calls.respond(responses, Proposed::getDefaultInstance);
    }

    @Override
    public void readCatalogue(
            ReadCatalogueRequest request, StreamObserver<CatalogueState> responses) {
        CatalogueEditor editor = routes.node().editor();
        Calls.respond(
                responses,
                () ->
                        request.getIsCurrent()
                                ? editor.afterBarrier(LogService.deadline())
                                : editor.catalogue().state());
    }

    @Override
    public void propose(Change change, StreamObserver<Proposed> responses) {
        acknowledge(
                responses,
                () -> {
                    if (Catalogue.isAboutPartitions(change) == change.hasRegistry()
                            || change.hasReseed()) {
                        throw new IllegalArgumentException("this node does not know such a change");
                    }
                    routes.node().editor().propose(change, LogService.deadline());
                });
    }

    @Override
    public void storeClaims(Claims claims, StreamObserver<Proposed> responses) {
        acknowledge(
                responses,
                () -> {
                    if (!routes.node().editor().cluster().leadership().isSelf()) {
                        throw new LogUnavailableException("this node does not lead");
                    }
                    routes.node().editor().store(claims.getClaimsList());
                });
    }

    @Override
    public void describeQuorum(QuorumRequest request, StreamObserver<Quorum> responses) {
        Calls.respond(responses, new ClusterAdmin(routes)::ledQuorum);
    }

    @Override
    public void electPreferredLeader(PartitionEntry partition, StreamObserver<Proposed> responses) {
        acknowledge(responses, () -> new ClusterAdmin(routes).handToPreferred(partition));
    }
}
