package proglog.topics;

import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.grpc.LogService;
import proglog.security.Authorizer;
import proglog.text.VisibleText;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.Permission;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.Mandate;
import proglog.topics.cluster.RegistryEditor;
import proglog.topics.placement.Cancellation;
import proglog.topics.placement.Placement;
import proglog.topics.placement.Planner;
import proglog.topics.placement.Rebalance;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.CancelRequest;
import proglog.topics.v1.CancelResponse;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.DrainRequest;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.RebalanceRequest;
import proglog.topics.v1.RebalanceRequest.Step;
import proglog.topics.v1.RebalanceResponse;
import proglog.topics.v1.RebalanceResponse.Move;

/// The service `named.v1.Balancer`, which takes the steps that [Rebalance] and [Cancellation]
/// decide. Thread-safe.
final class BalancerService extends BalancerGrpc.BalancerImplBase {

    private static final Duration CALL = Duration.ofSeconds(2);

    private final ReplicaContext node;
    private final ClusterAdmin admin;
    private final Authorizer rules;
    private final Planner planner = new Planner();

    BalancerService(Routes routes, Authorizer rules) {
        this.node = routes.node();
        this.admin = new ClusterAdmin(routes);
        this.rules = rules;
    }

    @Override
    public void rebalance(RebalanceRequest request, StreamObserver<RebalanceResponse> responses) {
        manage(
                BalancerGrpc.getRebalanceMethod(),
                responses,
                () -> rebalance(request, LogService.deadline()));
    }

    private <A> void manage(
            MethodDescriptor<?, A> method, StreamObserver<A> responses, Supplier<A> change) {
        Calls.respond(
                responses,
                () ->
                        CallerPermissions.inCall(rules)
                                .changing(method, Permission.ANY_NAME, change));
    }

    private RebalanceResponse rebalance(RebalanceRequest request, Deadline deadline) {
        CatalogueState all = permitted(BalancerGrpc.getRebalanceMethod(), deadline);
        if (request.hasCancellations() && request.getCancellations() != cancellations(all)) {
            return RebalanceResponse.newBuilder().setIsCancelled(true).build();
        }
        Descriptions reports = Descriptions.ask(node.reports());
        Placement placement = node.placement(all);
        Set<String> named = named(request, placement, reports);
        Set<String> without = new TreeSet<>(request.getWithoutList());
        without.addAll(draining(placement));
        Rebalance rebalance = new Rebalance(placement, reports, without, planner);
        RebalanceResponse.Builder response =
                rebalance.describe().setCancellations(cancellations(all));
        if (request.getStep() == Step.STEP_PLAN) {
            return response.build();
        }
        drain(named, cancellations(all), reports, deadline);
        Optional<Move> move = rebalance.next(request.getMaxMoving());
        if (move.isPresent()) {
            CatalogueState after = store(all, List.of(rebalance.begun(move.get())), deadline);
            move.filter(one -> hasBegun(one, after)).ifPresent(response::setBegun);
        } else {
            List<PartitionEntry> partitions = rebalance.withPlannedLeaders();
            var _ = store(all, partitions, deadline);
            // The end of this call must not cancel those requests.
            Context.ROOT.run(() -> partitions.forEach(admin::electPreferredLeader));
        }
        return response.build();
    }

    @Override
    public void cancel(CancelRequest request, StreamObserver<CancelResponse> responses) {
        manage(BalancerGrpc.getCancelMethod(), responses, () -> cancel(LogService.deadline()));
    }

    // The count comes first, so that a running rebalance does not begin the undone moves again.
    private CancelResponse cancel(Deadline deadline) {
        CatalogueState before = permitted(BalancerGrpc.getCancelMethod(), deadline);
        Descriptions reports = Descriptions.ask(node.reports());
        Set<String> draining = draining(node.placement(before));
        tell(draining, false, reports);
        if (before.getPlacement() != 0 || before.getRegistry().getRevision() != 0) {
            endDraining(cancellations(before) + 1, deadline);
        }
        CatalogueState moving = node.catalogue().state();
        CatalogueState after =
                node.editor()
                        .editTopic(
                                "replicas",
                                all -> Cancellation.undone(node.placement(all).by(reports)),
                                deadline);
        return Cancellation.describe(moving, after, reports).addAllDrained(draining).build();
    }

    private void endDraining(long cancellations, Deadline deadline) {
        var _ =
                node.registry()
                        .edit(
                                now ->
                                        NodeEntries.withoutDraining(now).toBuilder()
                                                .setCancellations(
                                                        Math.max(
                                                                cancellations,
                                                                now.getCancellations()))
                                                .build(),
                                deadline);
    }

    private static long cancellations(CatalogueState all) {
        return all.getRegistry().getCancellations();
    }

    private CatalogueState permitted(MethodDescriptor<?, ?> method, Deadline deadline) {
        CatalogueState all = node.editor().current(deadline);
        Mandate.check();
        requirePermission(all, CallerPermissions.inCall(rules), method);
        return all;
    }

    /// The port has checked the permission on `logs/*`.
    static void requirePermission(
            CatalogueState all, CallerPermissions permissions, MethodDescriptor<?, ?> method) {
        if (all.containsPartitions(PartitionNames.GROUPS)) {
            permissions.requireToCall(method, PartitionNames.GROUPS);
        }
    }

    // The nodes in the request that the cluster still has, or waits for. A plan rejects any other
    // name.
    private Set<String> named(RebalanceRequest request, Placement placement, Descriptions reports) {
        Set<String> nodes = reports.responses().keySet();
        Set<String> awaited = node.gate().formats().keySet();
        Set<String> named = new TreeSet<>();
        for (String name : request.getWithoutList()) {
            if (nodes.contains(name) || awaited.contains(name) || placement.replicasOn(name) > 0) {
                named.add(name);
            } else if (request.getStep() == Step.STEP_PLAN) {
                throw new IllegalArgumentException(
                        "the cluster has no node '%s', and no replica on it; the nodes are %s"
                                .formatted(VisibleText.brief(name), String.join(", ", nodes)));
            }
        }
        return named;
    }

    private static Set<String> draining(Placement placement) {
        return new TreeSet<>(
                Stream.concat(
                                placement.nodes().stream().map(ClusterNode::name),
                                placement.all().getRegistry().getNodesMap().keySet().stream())
                        .filter(placement.isDraining())
                        .toList());
    }

    private void drain(
            Set<String> names, long cancellations, Descriptions reports, Deadline deadline) {
        RegistryEditor registry = node.registry();
        if (names.stream().allMatch(name -> NodeEntries.isDraining(registry.known(), name))) {
            return;
        }
        if (node.editor().cluster().commands().isPresent()) {
            var _ =
                    registry.edit(
                            now ->
                                    now.getCancellations() == cancellations
                                            ? NodeEntries.draining(now, names)
                                            : now,
                            deadline);
        } else {
            tell(names, true, reports);
        }
    }

    // With an engine that has no topics, a draining node keeps that fact in its memory.
    private void tell(Collection<String> names, boolean isDraining, Descriptions reports) {
        for (ClusterNode other : node.reports().nodes()) {
            Optional<Boolean> said = reports.report(other.name()).map(NodeReport::getIsDraining);
            if (names.contains(other.name()) && said.equals(Optional.of(!isDraining))) {
                var _ =
                        NodesGrpc.newBlockingStub(
                                        node.editor().network().channel(other.raftAddress()))
                                .withDeadlineAfter(CALL)
                                .drain(DrainRequest.newBuilder().setIsDraining(isDraining).build());
                var _ = node.reports().askAll(); // the other nodes learn it from their next poll
            }
        }
    }

    // Stores `partitions`, unless the catalogue has changed since it was `seen`. The next step then
    // plans again.
    private CatalogueState store(
            CatalogueState seen, List<PartitionEntry> partitions, Deadline deadline) {
        return node.editor()
                .editTopic(
                        "replicas",
                        now ->
                                now.getPlacement() == seen.getPlacement()
                                                && cancellations(now) == cancellations(seen)
                                        ? withUnchanged(now, partitions)
                                        : now,
                        deadline);
    }

    private static CatalogueState withUnchanged(
            CatalogueState now, List<PartitionEntry> partitions) {
        CatalogueState.Builder after = now.toBuilder();
        partitions.stream()
                .filter(partition ->
                        Catalogue.revision(now, partition.getName()) == partition.getRevision())
                .forEach(partition -> after.putPartitions(partition.getName(), partition));
        return after.build();
    }

    private static boolean hasBegun(Move move, CatalogueState after) {
        PartitionEntry partition =
                after.getPartitionsOrDefault(move.getLog(), PartitionEntry.getDefaultInstance());
        return Assignments.on(partition, move.getTo())
                .filter(replica -> !replica.getIsLeaving())
                .isPresent();
    }
}
