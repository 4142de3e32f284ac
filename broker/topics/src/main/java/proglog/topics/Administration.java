package proglog.topics;

import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.grpc.LogService;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.CreateLogRequest;
import proglog.logs.v1.DeleteGroupRequest;
import proglog.logs.v1.DeleteGroupResponse;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.DeleteLogResponse;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.DeletePositionResponse;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.MoveLogRequest;
import proglog.logs.v1.RecoverLogRequest;
import proglog.logs.v1.ResetGroupRequest;
import proglog.logs.v1.ResetGroupResponse;
import proglog.security.Authorizer;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.Need;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.SettingRule;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.Mandate;
import proglog.topics.placement.UncleanElection;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;

/// Serves one call of `logs.v1.Logs` that reads or changes the catalogue.
final class Administration extends LogsGrpc.LogsImplBase {

    private final Routes routes;
    private final ReplicaContext node;
    private final TopicChanges changes;
    private final CallerPermissions permissions;
    private final DefaultLogService defaultLog;
    private final Calls call;

    Administration(
            TopicChanges changes, Authorizer rules, DefaultLogService defaultLog, Calls call) {
        this.routes = changes.routes();
        this.node = routes.node();
        this.changes = changes;
        this.permissions = CallerPermissions.inCall(rules);
        this.defaultLog = defaultLog;
        this.call = call;
    }

    @Override
    public void createLog(CreateLogRequest request, StreamObserver<LogInfo> responses) {
        manage(
                LogsGrpc.getCreateLogMethod(),
                responses,
                () -> create(request, LogService.deadline().atMost(CatalogueEditor.PATIENCE)));
    }

    private <A> void manage(
            MethodDescriptor<?, A> method, StreamObserver<A> responses, Supplier<A> change) {
        Calls.respond(responses, () -> permissions.changing(method, call.name(), change));
    }

    private <A> void discard(
            MethodDescriptor<?, A> method, StreamObserver<A> responses, Supplier<A> change) {
        requireToDiscard(method);
        Calls.respond(responses, () -> Mandate.under(() -> requireToDiscard(method), change));
    }

    /// A replica checks no permission, so this node checks by the newest rules that it can get.
    void requireToTrim() {
        var _ = routes.latest(LogService.deadline());
        requireToDiscard(LogsGrpc.getTrimLogMethod());
    }

    private void requireToDiscard(MethodDescriptor<?, ?> method) {
        permissions.requireToCall(method, call.name());
        if (call.name().equals(PartitionNames.GROUPS)) {
            permissions.require(Need.DISCARD_GROUPS, "", method);
        }
    }

    private LogInfo create(CreateLogRequest request, Deadline deadline) {
        call.requireName();
        if (call.name().equals(PartitionNames.GROUPS)) {
            throw new IllegalArgumentException(
                    "'%s' is internal, and the first consumer group creates it; choose another name"
                            .formatted(call.name()));
        }
        int index = PartitionNames.index(call.name());
        long end = index + Math.max(1, Integer.toUnsignedLong(request.getPartitions()));
        if (end > PartitionNames.MAX_PARTITIONS) {
            throw new IllegalArgumentException(
                    "a topic has at most %s partitions: ask for fewer"
                            .formatted(PartitionNames.MAX_PARTITIONS));
        }
        Map<String, String> wanted =
                TopicSettings.merge(request.getRetention(), request.getSettingsMap());
        if (index > 0 && !wanted.isEmpty()) {
            throw new IllegalArgumentException(
                    "'%s' is a partition, and inherits the settings of its topic: leave the settings out"
                            .formatted(call.name()));
        }
        PartitionEntry usual = changes.usual();
        new TopicSettings(usual)
                .changed(chosen -> chosen.putAll(wanted), usual)
                .requireApplied(wanted);
        TopicCreation creation =
                new TopicCreation(
                        PartitionNames.topic(call.name()),
                        index,
                        (int) end,
                        request.getRequestId() == 0
                                ? TopicCreation.newRequestId()
                                : request.getRequestId(),
                        wanted,
                        false,
                        List.of());
        List<PartitionEntry> partition =
                changes.batch(deadline).create(creation).get().subList(index, creation.to());
        if (!changes.awaitLeaders(partition, deadline)) {
            throw new OutcomeUnknownException(
                    "the topic '%s' is created, but has no leader yet".formatted(call.name()));
        }
        return described(partition.getFirst());
    }

    private PartitionEntry called() {
        return call.require(node.editor().current(LogService.deadline()).getPartitionsMap());
    }

    @Override
    public void configureLog(ConfigureLogRequest request, StreamObserver<LogInfo> responses) {
        manage(LogsGrpc.getConfigureLogMethod(), responses, () -> described(configure(request)));
    }

    private PartitionEntry configure(ConfigureLogRequest request) {
        GroupsGuard.checkSettings(call.name(), request);
        GroupsGuard.checkConfigure(call.name(), request.getRetention());
        Map<String, String> wanted =
                TopicSettings.merge(request.getRetention(), request.getSettingsMap());
        for (String name : request.getDeletedSettingsList()) {
            if (wanted.containsKey(SettingRule.of(name).name())) {
                throw SettingRule.rejection("either set %s or delete it, not both".formatted(name));
            }
        }
        Consumer<Map<String, String>> change =
                chosen -> {
                    request.getDeletedSettingsList().forEach(chosen::remove);
                    chosen.putAll(wanted);
                };
        PartitionEntry first = called();
        new TopicSettings(first).changed(change, changes.usual()).requireApplied(wanted);
        return changes.batch(LogService.deadline()).configure(first, change).get();
    }

    @Override
    public void moveLog(MoveLogRequest request, StreamObserver<LogInfo> responses) {
        manage(
                LogsGrpc.getMoveLogMethod(),
                responses,
                () -> {
                    // The target may have joined a moment ago.
                    Descriptions reports = Descriptions.ask(node.reports());
                    return change((all, partition) ->
                            node.placement(all)
                                    .by(reports)
                                    .moved(partition, request.getFrom(), request.getTo()));
                });
    }

    @Override
    public void recoverLog(RecoverLogRequest request, StreamObserver<LogInfo> responses) {
        discard(
                LogsGrpc.getRecoverLogMethod(),
                responses,
                () -> {
                    int generation = called().getGeneration();
                    var _ = node.reports().askAll();
                    return change((_, partition) ->
                            new UncleanElection(node.reports().replicas(partition))
                                    .recovered(generation));
                });
    }

    private LogInfo change(BiFunction<CatalogueState, PartitionEntry, PartitionEntry> change) {
        return described(
                node.editor()
                        .edit(
                                call.name(),
                                all ->
                                        Optional.of(
                                                change.apply(
                                                        all, call.require(all.getPartitionsMap()))),
                                LogService.deadline())
                        .orElseThrow());
    }

    @Override
    public void deleteLog(DeleteLogRequest request, StreamObserver<DeleteLogResponse> responses) {
        GroupsGuard.checkDelete(call.name(), request);
        discard(
                LogsGrpc.getDeleteLogMethod(),
                responses,
                () -> {
                    var _ = changes.batch(LogService.deadline()).delete(called()).get();
                    return DeleteLogResponse.getDefaultInstance();
                });
    }

    @Override
    public void describeLog(DescribeLogRequest request, StreamObserver<LogInfo> responses) {
        Calls.respond(
                responses,
                () -> {
                    Routes.Known known = known(!request.getRefusesStale());
                    if (known.isStale() && call.find(known.partitions()).isEmpty()) {
                        return described(called()); // only a current catalogue can deny a partition
                    }
                    return described(call.require(known.partitions())).toBuilder()
                            .setIsStale(known.isStale())
                            .build();
                });
    }

    private Routes.Known known(boolean acceptsStale) {
        Deadline deadline = LogService.deadline();
        return acceptsStale ? routes.latest(deadline) : routes.current(deadline);
    }

    private LogInfo described(PartitionEntry partition) {
        return permissions.all().shown(descriptions().of(partition));
    }

    private Descriptions descriptions() {
        return Descriptions.ask(node.reports())
                .shownTo(id -> permissions.all().has(Need.SEE_TRANSACTION, id));
    }

    @Override
    public void listLogs(ListLogsRequest request, StreamObserver<ListLogsResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    if (request.getOnlyFormats()) {
                        return ListLogsResponse.newBuilder()
                                .putAllFormats(node.gate().formats())
                                .addAllNotes(node.notes())
                                .build();
                    }
                    Routes.Known known = known(request.getAcceptsStale());
                    Map<String, PartitionEntry> all = known.partitions();
                    List<LogInfo> shown =
                            node.listing().of(all, descriptions()).stream()
                                    .filter(this::sees)
                                    .map(permissions.all()::shown)
                                    .toList();
                    return ListLogsResponse.newBuilder()
                            .addAllLogs(shown)
                            .setHidden(all.size() - shown.size())
                            .setIsStale(known.isStale())
                            .build();
                });
    }

    private boolean sees(LogInfo partition) {
        return permissions.all().hasOnPartition(Need.SEE_TOPIC, partition.getName());
    }

    @Override
    public void getServers(
            GetServersRequest request, StreamObserver<GetServersResponse> responses) {
        Calls.respond(
                responses, () -> routes.places(routes.partition(call, LogService.deadline())));
    }

    @Override
    public void listGroups(
            ListGroupsRequest request, StreamObserver<ListGroupsResponse> responses) {
        Calls.respond(
                responses,
                () ->
                        new GroupListing(routes, permissions.all())
                                .page(request, LogService.deadline()));
    }

    @Override
    public void resetGroup(
            ResetGroupRequest request, StreamObserver<ResetGroupResponse> responses) {
        Calls.respond(responses, () -> groups().reset(request, this::called));
    }

    @Override
    public void deleteGroup(
            DeleteGroupRequest request, StreamObserver<DeleteGroupResponse> responses) {
        Calls.respond(responses, () -> groups().delete(request));
    }

    private GroupChanges groups() {
        return new GroupChanges(routes, permissions);
    }

    // Applies to the default log.
    @Override
    public void deletePosition(
            DeletePositionRequest request, StreamObserver<DeletePositionResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    defaultLog.delete(request.getName());
                    return DeletePositionResponse.getDefaultInstance();
                });
    }
}
