package proglog.named;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.grpc.LogService;
import proglog.named.v1.BalancerGrpc;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.DrainRequest;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.named.v1.NodesGrpc;
import proglog.named.v1.RebalanceRequest;
import proglog.named.v1.RebalanceRequest.Step;
import proglog.named.v1.RebalanceResponse;
import proglog.named.v1.RebalanceResponse.Move;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.LogText;
import proglog.security.Subject;

/// The service `named.v1.Balancer`, which takes the steps that [Rebalance] decides. Thread-safe.
final class BalancerService extends BalancerGrpc.BalancerImplBase {

    private static final Duration CALL = Duration.ofSeconds(2);

    private final ReplicaContext node;
    private final ClusterAdmin admin;
    private final Authorizer rules;

    BalancerService(Routes routes, Authorizer rules) {
        this.node = routes.node();
        this.admin = new ClusterAdmin(routes);
        this.rules = rules;
    }

    @Override
    public void rebalance(RebalanceRequest request, StreamObserver<RebalanceResponse> responses) {
        Calls.respond(responses, () -> rebalance(request, LogService.deadline()));
    }

    private RebalanceResponse rebalance(RebalanceRequest request, Deadline deadline) {
        CatalogueState all = node.editor().current(deadline);
        Subject caller = Subject.current().orElse(Administration.PLAINTEXT);
        requirePermission(all, new CallerPermissions(rules, caller));
        Descriptions reports = Descriptions.ask(node.reports());
        Placement placement = node.placement(all);
        Set<String> without = without(request, placement, reports);
        Rebalance rebalance = new Rebalance(placement, reports, without);
        RebalanceResponse.Builder response = rebalance.describe();
        if (request.getStep() == Step.STEP_PLAN) {
            return response.build();
        }
        node.reports().nodes().forEach(one -> drain(one, without.contains(one.name()), reports));
        Optional<Move> move = rebalance.next(request.getMaxMoving());
        if (move.isPresent()) {
            CatalogueState after = store(all, List.of(rebalance.begun(move.get())), deadline);
            move.filter(one -> hasBegun(one, after)).ifPresent(response::setBegun);
        } else {
            List<LogState> partitions = rebalance.withPlannedLeaders();
            var _ = store(all, partitions, deadline);
            // The end of this call must not cancel those requests.
            Context.ROOT.run(() -> partitions.forEach(admin::electPreferredLeader));
        }
        return response.build();
    }

    /// The port has checked the permission on `logs/*`.
    static void requirePermission(CatalogueState all, CallerPermissions permissions) {
        if (all.containsLogs(PartitionNames.GROUPS)) {
            permissions.require(
                    PartitionNames.object(PartitionNames.GROUPS),
                    Action.MANAGE,
                    BalancerGrpc.getRebalanceMethod().getFullMethodName());
        }
    }

    // Two rebalances that empty different nodes would otherwise undo each other's moves.
    private static Set<String> without(
            RebalanceRequest request, Placement placement, Descriptions reports) {
        Set<String> nodes = reports.responses().keySet();
        Set<String> without = new HashSet<>(request.getWithoutList());
        for (String name : request.getWithoutList()) {
            if (request.getStep() == Step.STEP_PLAN
                    && !nodes.contains(name)
                    && placement.replicasOn(name) == 0) {
                throw new IllegalArgumentException(
                        "the cluster has no node '%s', and no replica on it; the nodes are %s"
                                .formatted(LogText.of(name), String.join(", ", nodes)));
            }
        }
        if (request.getStep() == Step.STEP_NEXT) {
            nodes.stream()
                    .filter(name ->
                            reports.report(name).filter(NodeReport::getIsDraining).isPresent())
                    .forEach(without::add);
        }
        return without;
    }

    private void drain(ClusterNode other, boolean isDraining, Descriptions reports) {
        if (reports.report(other.name())
                .filter(it -> it.getIsDraining() != isDraining)
                .isPresent()) {
            var _ =
                    NodesGrpc.newBlockingStub(node.editor().network().channel(other.raftAddress()))
                            .withDeadlineAfter(CALL)
                            .drain(DrainRequest.newBuilder().setIsDraining(isDraining).build());
            var _ = node.reports().askAll(); // the other nodes learn it from their next poll
        }
    }

    // Stores `partitions`, unless the catalogue has changed since it was `seen`. The next step then
    // plans again.
    private CatalogueState store(
            CatalogueState seen, List<LogState> partitions, Deadline deadline) {
        return node.editor()
                .editTopic(
                        "replicas",
                        now ->
                                now.getPlacement() == seen.getPlacement()
                                        ? withUnchanged(now, partitions)
                                        : now,
                        deadline);
    }

    private static CatalogueState withUnchanged(CatalogueState now, List<LogState> partitions) {
        CatalogueState.Builder after = now.toBuilder();
        partitions.stream()
                .filter(partition ->
                        Catalogue.revision(now, partition.getName()) == partition.getRevision())
                .forEach(partition -> after.putLogs(partition.getName(), partition));
        return after.build();
    }

    private static boolean hasBegun(Move move, CatalogueState after) {
        LogState partition = after.getLogsOrDefault(move.getLog(), LogState.getDefaultInstance());
        return Assignments.on(partition, move.getTo())
                .filter(replica -> !replica.getIsLeaving())
                .isPresent();
    }
}
