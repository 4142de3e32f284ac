package proglog.named;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import proglog.cluster.v1.ClusterGrpc;
import proglog.grpc.CallThread;
import proglog.grpc.LogService;
import proglog.logs.v1.LogsGrpc;
import proglog.named.v1.BalancerGrpc;
import proglog.named.v1.LogState;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.v1.LogGrpc;

/// The service `logs.v1.Logs`. A call about records or positions goes to a replica of its
/// partition, on this node or on another; the others go to the [Administration]. Thread-safe.
///
/// @param administration of the partition that a call names
record LogsService(Routes routes, Function<Calls, Administration> administration)
        implements BindableService {

    private static final List<Action> PRODUCE = List.of(Action.PRODUCE);
    private static final List<Action> CONSUME = List.of(Action.CONSUME);
    private static final List<Action> MANAGE = List.of(Action.MANAGE);
    private static final List<Action> ANY = CallerPermissions.SEEING;

    /// @param service where a replica has the method; empty if it is about the catalogue
    /// @param actions of which a caller needs one
    private record Method(Optional<String> service, List<Action> actions) {}

    private static final Map<String, Method> METHODS =
            Map.ofEntries(
                    ofCatalogue("CreateLog", MANAGE),
                    ofCatalogue("ConfigureLog", MANAGE),
                    ofCatalogue("DeleteLog", MANAGE),
                    ofCatalogue("MoveLog", MANAGE),
                    ofCatalogue("RecoverLog", MANAGE),
                    ofCatalogue("ListLogs", ANY),
                    ofCatalogue("DescribeLog", ANY),
                    ofCatalogue("GetServers", ANY),
                    ofCatalogue("ResetGroup", CONSUME),
                    ofCatalogue("DeleteGroup", ANY),
                    ofCatalogue("ListGroups", ANY),
                    ofReplica("Produce", LogGrpc.SERVICE_NAME, PRODUCE),
                    ofReplica("ProduceStream", LogGrpc.SERVICE_NAME, PRODUCE),
                    ofReplica("Consume", LogGrpc.SERVICE_NAME, CONSUME),
                    ofReplica("ConsumeStream", LogGrpc.SERVICE_NAME, CONSUME),
                    ofReplica("GetOffsets", LogGrpc.SERVICE_NAME, CONSUME),
                    ofReplica("TrimLog", LogsGrpc.SERVICE_NAME, MANAGE),
                    ofReplica("AppendIf", LogsGrpc.SERVICE_NAME, PRODUCE),
                    ofReplica("SavePosition", ClusterGrpc.SERVICE_NAME, CONSUME),
                    ofReplica("GetPosition", ClusterGrpc.SERVICE_NAME, CONSUME),
                    ofReplica("ListPositions", ClusterGrpc.SERVICE_NAME, CONSUME),
                    ofReplica("DeletePosition", LogsGrpc.SERVICE_NAME, CONSUME));

    // A follower rejects the last three, and would forward the batches of a stream one at a time.
    private static final Set<String> FOR_THE_LEADER =
            Set.of("ProduceStream", "SavePosition", "DeletePosition", "TrimLog");

    private static final Set<String> READS = Set.of("Consume", "ConsumeStream", "GetOffsets");

    private static final Set<String> FOR_EVERY_CLIENT =
            Set.of(
                    LogsGrpc.getListLogsMethod().getFullMethodName(),
                    LogsGrpc.getListGroupsMethod().getFullMethodName(),
                    LogsGrpc.getDeleteGroupMethod().getFullMethodName(),
                    ClusterGrpc.getWatchServersMethod().getFullMethodName());

    private static final Set<String> OF_THE_BALANCER =
            Set.of(
                    BalancerGrpc.getRebalanceMethod().getFullMethodName(),
                    BalancerGrpc.getCancelMethod().getFullMethodName());

    private static Map.Entry<String, Method> ofCatalogue(String name, List<Action> actions) {
        return Map.entry(name, new Method(Optional.empty(), actions));
    }

    private static Map.Entry<String, Method> ofReplica(
            String name, String service, List<Action> actions) {
        return Map.entry(name, new Method(Optional.of(service), actions));
    }

    static Map<String, List<Action>> actions() {
        Map<String, List<Action>> actions = new HashMap<>();
        METHODS.forEach((name, method) ->
                actions.put(LogsGrpc.SERVICE_NAME + "/" + name, method.actions()));
        OF_THE_BALANCER.forEach(method -> actions.put(method, MANAGE));
        return actions;
    }

    static String object(String method, Metadata headers) {
        if (FOR_EVERY_CLIENT.contains(method)) {
            return Authorizer.ANYTHING;
        }
        if (OF_THE_BALANCER.contains(method)) {
            return Authorizer.LOGS + "*";
        }
        String name =
                method.startsWith(LogsGrpc.SERVICE_NAME + "/") ? Calls.of(headers).name() : "";
        return object(name);
    }

    /// The object of the partition `name`, or of the default log for an empty name.
    static String object(String name) {
        return name.isEmpty() ? Authorizer.EVERYTHING : PartitionNames.object(name);
    }

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(LogsGrpc.getServiceDescriptor());
        LogsGrpc.getServiceDescriptor().getMethods().forEach(method -> add(service, method));
        return service.build();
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
        Optional<String> service = Objects.requireNonNull(METHODS.get(name)).service();
        if (Objects.requireNonNull(METHODS.get(name)).actions().equals(PRODUCE)) {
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
        LogState partition = routes.partition(call, LogService.deadline());
        boolean readsCommitted =
                call.isolation() == Calls.Isolation.READ_COMMITTED && READS.contains(name);
        String there = (readsCommitted ? IsolationServices.COMMITTED : service.get()) + "/" + name;
        boolean isElsewhere =
                FOR_THE_LEADER.contains(name)
                        && routes.leader(partition)
                                .filter(leader -> !leader.name().equals(routes.node().name()))
                                .isPresent();
        Optional<Replica> here = routes.here(partition).filter(_ -> !isElsewhere);
        if (here.isPresent()) {
            return (ServerCallHandler<Q, A>)
                    here.get().method(there, call.values()).getServerCallHandler();
        }
        var passed =
                routes.to(partition, call.values().group(partition))
                        .newCall(
                                method.toBuilder().setFullMethodName(there).build(),
                                CallOptions.DEFAULT);
        return (client, _) -> ProxiedCall.start(client, passed);
    }
}
