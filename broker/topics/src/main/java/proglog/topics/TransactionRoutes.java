package proglog.topics;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.grpc.Failures;
import proglog.grpc.LogService;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.partition.ReplicaState;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.transactions.Deliveries;
import proglog.topics.transactions.TransactionCoordinator;
import proglog.topics.transactions.TransactionRoom;
import proglog.topics.v1.EndRequest;
import proglog.topics.v1.JoinRequest;
import proglog.topics.v1.Marker;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.TransactionCallsGrpc;
import proglog.topics.v1.TransactionCallsGrpc.TransactionCallsBlockingStub;

/// Carries the calls between the transaction coordinator and the leaders of partitions, on this
/// node or to another one, and serves those of other nodes. Thread-safe.
final class TransactionRoutes extends TransactionCallsGrpc.TransactionCallsImplBase {

    // Longer than a coordinator waits for a partition, and short enough to notice a new leader.
    private static final Duration CALL = Duration.ofSeconds(3);
    private static final Duration RAISE =
            Duration.ofSeconds(2); // leaves a call time for its marker

    private final Routes routes;
    private final LongSupplier producerIds;
    private Optional<Led> led = Optional.empty(); // guarded by this

    private record Led(Replica replica, TransactionCoordinator coordinator) {}

    TransactionRoutes(Routes routes, LongSupplier producerIds) {
        this.routes = routes;
        this.producerIds = producerIds;
    }

    private Optional<PartitionEntry> groups() {
        return routes.node().catalogue().find(PartitionNames.GROUPS);
    }

    /// The replica of `kafka:groups`, if this node leads it.
    Optional<Replica> ledGroups() {
        return groups().flatMap(routes::leading);
    }

    /// The coordinator, if this node leads `kafka:groups`.
    synchronized Optional<TransactionCoordinator> led() {
        Optional<Replica> replica = ledGroups();
        if (!replica.equals(led.map(Led::replica))) {
            led = replica.map(one -> new Led(one, coordinatorOf(one)));
        }
        return led.map(Led::coordinator);
    }

    private TransactionCoordinator coordinatorOf(Replica replica) {
        ReplicaState state = replica.replicated();
        return new TransactionCoordinator(
                new TransactionCoordinator.Host(
                        replica.log().consensus(),
                        state.engine(),
                        state.history().epoch(),
                        producerIds,
                        routes.node().clock(),
                        routes.node().catalogue()::ageClock,
                        TransactionRoom.MAX_BYTES),
                state.transactionalIds(),
                new Deliveries(this::deliver));
    }

    TransactionCoordinator coordinator() {
        return led().orElseThrow(() ->
                new LogUnavailableException("this node is not the transaction coordinator"));
    }

    Marker join(JoinRequest request, Deadline deadline) {
        Optional<TransactionCoordinator> here = led();
        return here.isPresent()
                ? here.get().join(request, deadline.atMost(CALL))
                : call(requireGroups(), deadline, calls -> calls.join(request));
    }

    /// Asks the coordinator about `open`. If its partition is gone, no transaction can commit.
    Marker resolve(Marker open, Deadline deadline) {
        if (groups().isEmpty()
                && !routes.node()
                        .editor()
                        .current(deadline)
                        .containsPartitions(PartitionNames.GROUPS)) {
            return open.toBuilder().setKind(Marker.Kind.KIND_ABORT).build();
        }
        Optional<TransactionCoordinator> here = led();
        return here.isPresent()
                ? here.get().resolve(open, deadline)
                : call(requireGroups(), deadline, calls -> calls.resolve(open));
    }

    private PartitionEntry requireGroups() {
        return groups().orElseThrow(
                        () -> new LogUnavailableException("there is no transaction coordinator"));
    }

    // Only a current catalogue can say that the partition was deleted.
    private void deliver(EndRequest request, Deadline deadline) {
        Optional<PartitionEntry> partition =
                find(request)
                        .or(() -> {
                            var _ = routes.node().editor().current(deadline);
                            return find(request);
                        });
        if (partition.flatMap(routes::leading).isPresent()) {
            var _ = endHere(request, deadline.atMost(CALL));
        } else if (partition.isPresent()) {
            var _ = call(partition.get(), deadline, calls -> calls.end(request));
        }
    }

    private Optional<PartitionEntry> find(EndRequest request) {
        return routes.node()
                .catalogue()
                .find(request.getPartition())
                .filter(found -> found.getId() == request.getPartitionId());
    }

    private Marker endHere(EndRequest request, Deadline deadline) {
        Replica replica =
                find(request)
                        .flatMap(routes::leading)
                        .orElseThrow(() ->
                                new LogUnavailableException(
                                        "this node does not lead the partition"));
        end(replica, request.getMarker(), deadline);
        return request.getMarker();
    }

    /// Ends a transaction in `replica`, which leads. The marker is an entry of the Raft log in
    /// either form, so all replicas agree on whether it takes an offset.
    void end(Replica replica, Marker marker, Deadline deadline) {
        if (routes.node().registry().tryUse(ClusterFormat.MARKER_OFFSETS, deadline.atMost(RAISE))) {
            replica.partition().end(marker, deadline);
        } else {
            replica.replicated().markers().endWithoutOffset(marker, deadline);
        }
    }

    private Marker call(
            PartitionEntry partition,
            Deadline deadline,
            Function<TransactionCallsBlockingStub, Marker> call) {
        try {
            return call.apply(
                    TransactionCallsGrpc.newBlockingStub(routes.to(partition, Routes.NODES_GROUP))
                            .withDeadlineAfter(
                                    deadline.atMost(CALL).remainingNanos(), TimeUnit.NANOSECONDS));
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }

    @Override
    public void join(JoinRequest request, StreamObserver<Marker> responses) {
        Calls.respond(responses, () -> coordinator().join(request, LogService.deadline()));
    }

    @Override
    public void resolve(Marker open, StreamObserver<Marker> responses) {
        Calls.respond(responses, () -> coordinator().resolve(open, LogService.deadline()));
    }

    @Override
    public void end(EndRequest request, StreamObserver<Marker> responses) {
        Calls.respond(responses, () -> endHere(request, LogService.deadline()));
    }
}
