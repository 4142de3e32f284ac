package proglog.topics;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import proglog.cluster.v1.ClusterGrpc;
import proglog.grpc.CallThread;
import proglog.grpc.LogService;
import proglog.logs.v1.LogsGrpc;
import proglog.topics.access.FirstRows;
import proglog.topics.access.Need;
import proglog.topics.partition.IsolationServices;
import proglog.topics.replicas.CallPrincipal;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;
import proglog.v1.LogGrpc;

/// The service `logs.v1.Logs`. A call about records or positions goes to a replica of its
/// partition, on this node or on another; the others go to the [Administration]. Thread-safe.
///
/// @param administration of the partition that a call names
record LogsService(
        Routes routes, PositionOwners owners, Function<Calls, Administration> administration)
        implements BindableService {

    // The service in which a replica has each method. The other methods are about the catalogue.
    private static final Map<String, String> OF_REPLICA =
            Map.ofEntries(
                    Map.entry("Produce", LogGrpc.SERVICE_NAME),
                    Map.entry("ProduceStream", LogGrpc.SERVICE_NAME),
                    Map.entry("Consume", LogGrpc.SERVICE_NAME),
                    Map.entry("ConsumeStream", LogGrpc.SERVICE_NAME),
                    Map.entry("GetOffsets", LogGrpc.SERVICE_NAME),
                    Map.entry("TrimLog", LogsGrpc.SERVICE_NAME),
                    Map.entry("AppendIf", LogsGrpc.SERVICE_NAME),
                    Map.entry("SavePosition", ClusterGrpc.SERVICE_NAME),
                    Map.entry("GetPosition", ClusterGrpc.SERVICE_NAME),
                    Map.entry("ListPositions", ClusterGrpc.SERVICE_NAME),
                    Map.entry("DeletePosition", LogsGrpc.SERVICE_NAME));

    // A follower rejects the last three, and would forward the batches of a stream one at a time.
    private static final Set<String> FOR_THE_LEADER =
            Set.of("ProduceStream", "SavePosition", "DeletePosition", "TrimLog");

    private static final Set<String> ABOUT_POSITIONS =
            Set.of("SavePosition", "GetPosition", "ListPositions", "DeletePosition");

    private static final Set<String> READS = Set.of("Consume", "ConsumeStream", "GetOffsets");

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(LogsGrpc.getServiceDescriptor());
        LogsGrpc.getServiceDescriptor().getMethods().forEach(method -> add(service, method));
        return ServerInterceptors.intercept(service.build(), owners);
    }

    private <Q, A> void add(
            ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
        service.addMethod(
                method,
                (call, headers) -> {
                    try {
                        return CallThread.run(() -> handler(method, Calls.of(headers)))
                                .startCall(call, headers);
                    } catch (RuntimeException failure) {
                        call.close(
                                Status.UNKNOWN.withCause(failure),
                                new Metadata()); // the server translates it
                        return new ServerCall.Listener<>() {};
                    }
                });
    }

    // The messages of a replica's method are those of the method of the same name here.
    @SuppressWarnings("unchecked")
    private <Q, A> ServerCallHandler<Q, A> handler(MethodDescriptor<Q, A> method, Calls call) {
        String name = Objects.requireNonNull(method.getBareMethodName());
        Optional<String> service = Optional.ofNullable(OF_REPLICA.get(name));
        if (FirstRows.ALL.get(method.getFullMethodName()) == Need.PRODUCE) {
            GroupsGuard.checkAppend(call.name());
        }
        if (name.equals("TrimLog")) {
            administration.apply(call).requireToTrim();
        }
        if (service.isEmpty() || (call.name().isEmpty() && name.equals("DeletePosition"))) {
            var found =
                    administration.apply(call).bindService().getMethod(method.getFullMethodName());
            return (ServerCallHandler<Q, A>) Objects.requireNonNull(found).getServerCallHandler();
        }
        PartitionEntry partition = routes.partition(call, LogService.deadline());
        boolean readsCommitted =
                call.isolation() == Calls.Isolation.READ_COMMITTED && READS.contains(name);
        String there = (readsCommitted ? IsolationServices.COMMITTED : service.get()) + "/" + name;
        boolean isElsewhere =
                FOR_THE_LEADER.contains(name)
                        && routes.leader(partition)
                                .filter(leader -> !leader.name().equals(routes.node().name()))
                                .isPresent();
        Optional<Replica> here = routes.here(partition).filter(_ -> !isElsewhere);
        boolean hasOwner = ABOUT_POSITIONS.contains(name);
        Metadata ofNode =
                hasOwner
                        ? CallPrincipal.headers(owners.ofCall(call.name(), method))
                        : new Metadata();
        if (here.isPresent()) {
            var handler =
                    (ServerCallHandler<Q, A>)
                            here.get().method(there, call.values()).getServerCallHandler();
            return hasOwner ? (client, _) -> handler.startCall(client, ofNode) : handler;
        }
        var passed =
                routes.to(partition, call.values().group(partition))
                        .newCall(
                                method.toBuilder().setFullMethodName(there).build(),
                                CallOptions.DEFAULT);
        return (client, _) -> ProxiedCall.start(client, passed, ofNode);
    }
}
