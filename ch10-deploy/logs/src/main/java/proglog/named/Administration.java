package proglog.named;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Positions;
import proglog.grpc.LogService;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.CreateLogRequest;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.DeleteLogResponse;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.DeletePositionResponse;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.MoveLogRequest;
import proglog.logs.v1.RecoverLogRequest;
import proglog.logs.v1.Retention;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.storage.SegmentedLogConfig;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;

/// Answers one call of `logs.v1.Logs` that reads or changes the catalogue.
final class Administration extends LogsGrpc.LogsImplBase {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    private final Routes routes;
    private final Node node;
    private final Authorizer rules;
    private final Positions positions;
    private final Calls call;

    /// @param positions of the default log
    Administration(Routes routes, Authorizer rules, Positions positions, Calls call) {
        this.routes = routes;
        this.node = routes.node();
        this.rules = rules;
        this.positions = positions;
        this.call = call;
    }

    @Override
    public void createLog(CreateLogRequest request, StreamObserver<LogInfo> answers) {
        Calls.answer(
                answers,
                () -> create(request, LogService.deadline().atMost(CatalogueEditor.PATIENCE)));
    }

    private LogInfo create(CreateLogRequest request, Deadline deadline) {
        call.requireName();
        if (node.editor().cluster().commands().isEmpty()) {
            throw Placement.refusal("only a cluster with the engine jraft has named logs");
        }
        var _ = node.editor().current(deadline);
        requireAllUpgraded();
        long requestId =
                request.getRequestId() == 0
                        ? RANDOM.nextLong(1, Long.MAX_VALUE)
                        : request.getRequestId();
        LogState log =
                node.editor()
                        .edit(
                                call.name(),
                                all -> Optional.of(created(all, requestId, request.getRetention())),
                                deadline)
                        .orElseThrow();
        if (!deadline.poll(POLL_PERIOD, () -> hasLeader(log))) {
            throw new OutcomeUnknownException(
                    "the log '%s' is created, but has no leader yet".formatted(call.name()));
        }
        return described(log);
    }

    private boolean hasLeader(LogState log) {
        return routes.leader(log).isPresent();
    }

    // A node of an earlier version would misread the command, or stop at it.
    private void requireAllUpgraded() {
        if (node.catalogue().isInUse()) {
            return;
        }
        node.reports()
                .askAll()
                .forEach((name, answer) -> {
                    if (answer.status().getCode() == Status.Code.UNIMPLEMENTED) {
                        throw Placement.refusal(
                                "%s is of an earlier version, or still starting: upgrade all nodes first"
                                        .formatted(name));
                    }
                    if (answer.report().isEmpty()) {
                        throw Placement.refusal(
                                "%s does not say whether it is upgraded: until the cluster has had a named log, all nodes must be up for this"
                                        .formatted(name));
                    }
                });
    }

    private LogState created(CatalogueState all, long requestId, Retention retention) {
        LogState there = all.getLogsMap().get(call.name());
        if (there != null && there.getRequestId() == requestId) {
            return there;
        }
        if (there != null) {
            throw Status.ALREADY_EXISTS
                    .withDescription("there is a log '%s' already".formatted(call.name()))
                    .asRuntimeException();
        }
        long origin =
                all.getPlacement() == 0 ? RANDOM.nextInt(1, Integer.MAX_VALUE) : all.getOrigin();
        ConsensusConfig usual = node.config();
        LogState log =
                LogState.newBuilder()
                        .setName(call.name())
                        .setId(origin << Integer.SIZE | Integer.toUnsignedLong(RANDOM.nextInt()))
                        .setRequestId(requestId)
                        .setRetainBytes(
                                usual.retainBytes() == Long.MAX_VALUE ? 0 : usual.retainBytes())
                        .setRetainMillis(
                                usual.retainAge().equals(SegmentedLogConfig.FOREVER)
                                        ? 0
                                        : usual.retainAge().toMillis())
                        .build();
        return node.placement(all).founded(with(log, retention));
    }

    private static LogState with(LogState log, Retention retention) {
        if (retention.getBytes() < 0 || retention.getAgeMillis() < 0) {
            throw new IllegalArgumentException("a limit of the retention is above 2^63");
        }
        return log.toBuilder()
                .setRetainBytes(retention.hasBytes() ? retention.getBytes() : log.getRetainBytes())
                .setRetainMillis(
                        retention.hasAgeMillis() ? retention.getAgeMillis() : log.getRetainMillis())
                .build();
    }

    @Override
    public void configureLog(ConfigureLogRequest request, StreamObserver<LogInfo> answers) {
        Calls.answer(answers, () -> change((_, log) -> with(log, request.getRetention())));
    }

    @Override
    public void moveLog(MoveLogRequest request, StreamObserver<LogInfo> answers) {
        Calls.answer(
                answers,
                () -> {
                    var _ = node.reports().askAll(); // the target may have joined a moment ago
                    return change((all, log) ->
                            node.placement(all).moved(log, request.getFrom(), request.getTo()));
                });
    }

    @Override
    public void recoverLog(RecoverLogRequest request, StreamObserver<LogInfo> answers) {
        Calls.answer(
                answers,
                () -> {
                    var _ = node.reports().askAll();
                    return change((_, log) -> recovered(log));
                });
    }

    private LogState recovered(LogState log) {
        if (log.getCopiesCount() == 1
                && log.getGeneration() > 0
                && log.getCopies(0).getPhase()
                        != CopyState.Phase.PHASE_FENCED) { // the call is repeated
            return log;
        }
        List<String> left =
                log.getCopiesList().stream()
                        .filter(Copies::votes)
                        .map(CopyState::getNode)
                        .filter(name -> node.reports().open(log, name).isPresent())
                        .toList();
        if (left.size() != 1 || hasLeader(log)) {
            throw Placement.refusal(
                    "%s copies of '%s' are up; only a log with one copy and no leader can be recovered"
                            .formatted(left.size(), log.getName()));
        }
        return Catalogue.seeded(log, left.getFirst());
    }

    private LogInfo change(BiFunction<CatalogueState, LogState, LogState> change) {
        return described(
                node.editor()
                        .edit(
                                call.name(),
                                all ->
                                        Optional.of(
                                                change.apply(all, call.require(all.getLogsMap()))),
                                LogService.deadline())
                        .orElseThrow());
    }

    @Override
    public void deleteLog(DeleteLogRequest request, StreamObserver<DeleteLogResponse> answers) {
        Calls.answer(
                answers,
                () -> {
                    long id =
                            call.require(node.editor().current(LogService.deadline()).getLogsMap())
                                    .getId();
                    var _ =
                            node.editor()
                                    .edit(
                                            call.name(),
                                            all ->
                                                    Optional.ofNullable(
                                                                    all.getLogsMap()
                                                                            .get(call.name()))
                                                            .filter(log -> log.getId() != id),
                                            LogService.deadline());
                    return DeleteLogResponse.getDefaultInstance();
                });
    }

    @Override
    public void describeLog(DescribeLogRequest request, StreamObserver<LogInfo> answers) {
        Calls.answer(
                answers,
                () ->
                        described(
                                call.require(
                                        node.editor()
                                                .current(LogService.deadline())
                                                .getLogsMap())));
    }

    private LogInfo described(LogState log) {
        return Descriptions.ask(node.reports()).of(log);
    }

    @Override
    public void listLogs(ListLogsRequest request, StreamObserver<ListLogsResponse> answers) {
        Calls.answer(
                answers,
                () -> {
                    Map<String, LogState> all =
                            node.editor().current(LogService.deadline()).getLogsMap();
                    Subject caller = Subject.current().orElseThrow();
                    List<LogInfo> shown =
                            Descriptions.ask(node.reports()).of(all.values()).stream()
                                    .filter(log ->
                                            LogsService.ANY.stream()
                                                    .anyMatch(action ->
                                                            rules.permits(
                                                                    caller,
                                                                    Authorizer.LOGS + log.getName(),
                                                                    action)))
                                    .toList();
                    return ListLogsResponse.newBuilder()
                            .addAllLogs(shown)
                            .setHidden(all.size() - shown.size())
                            .build();
                });
    }

    @Override
    public void getServers(GetServersRequest request, StreamObserver<GetServersResponse> answers) {
        Calls.answer(
                answers,
                () -> {
                    LogState log = routes.log(call, LogService.deadline());
                    GetServersResponse.Builder servers = GetServersResponse.newBuilder();
                    for (ClusterNode server : routes.servers(log)) {
                        servers.addServersBuilder()
                                .setId(server.name())
                                .setRpcAddr(server.rpcAddress())
                                .setIsLeader(routes.leader(log).equals(Optional.of(server.name())));
                    }
                    return servers.build();
                });
    }

    // In the default log.
    @Override
    public void deletePosition(
            DeletePositionRequest request, StreamObserver<DeletePositionResponse> answers) {
        Calls.answer(
                answers,
                () -> {
                    requireAllUpgraded();
                    positions.delete(request.getName(), LogService.deadline());
                    return DeletePositionResponse.getDefaultInstance();
                });
    }
}
