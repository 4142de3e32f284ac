package proglog.loadbalance;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.grpc.LogReplacedException;
import proglog.grpc.NotPermittedException;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.CreateLogRequest;
import proglog.logs.v1.DeleteGroupRequest;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.MoveLogRequest;
import proglog.logs.v1.RecoverLogRequest;
import proglog.logs.v1.ResetGroupRequest;
import proglog.logs.v1.Retention;
import proglog.logs.v1.TrimLogRequest;
import proglog.text.ShellCommand;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;

/// Creates, describes, changes and deletes the partitions of a cluster. Thread-safe.
///
/// Failed calls are retried for 30 seconds, and a creation for as long as it makes progress. An
/// `IllegalArgumentException` says that there is no such log, or one already; an
/// `IllegalStateException` says why the cluster cannot do it.
public final class Logs {

    private static final String GROUPS = "kafka:groups";
    private static final Duration STALL = Duration.ofSeconds(10);

    private final ManagedChannel channel;
    private final LogCalls calls;
    private final Function<PartitionChannel, Proglog> clients;
    private final Map<Long, NamedLog> opened = new ConcurrentHashMap<>(); // by id
    private final Map<String, String> addresses = new ConcurrentHashMap<>(); // by node

    // They stay open while the program has them, so that their calls say what has happened.
    private final Set<NamedLog> deleted =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    Logs(ManagedChannel channel, LogCalls calls, Function<PartitionChannel, Proglog> clients) {
        this.channel = channel;
        this.calls = calls;
        this.clients = clients;
    }

    /// Creates a log with the retention of the servers' settings. Returns when it takes appends.
    public NamedLog create(String name) {
        return create(name, Retention.getDefaultInstance());
    }

    /// The same with this retention.
    public NamedLog create(String name, Retention retention) {
        return create(name, retention, 1);
    }

    /// The same with so many partitions, all or none: the logs `name`, `name:1` and so on. Returns
    /// the first.
    public NamedLog create(String name, Retention retention, int partitions) {
        return create(name, retention, partitions, Map.of());
    }

    /// The same with `settings` under Kafka's names, such as `cleanup.policy`.
    public NamedLog create(
            String name, Retention retention, int partitions, Map<String, String> settings) {
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "partitions is %s, must be 1 or more".formatted(partitions));
        }
        var request =
                CreateLogRequest.newBuilder()
                        .setRetention(retention)
                        .setPartitions(partitions)
                        .putAllSettings(settings)
                        .setRequestId(calls.newRequestId())
                        .build();
        LogInfo log =
                new CreationWait(name, () -> list().getLogsList(), STALL)
                        .await(() ->
                                calls.change(
                                        to(name, 0), LogsGrpc.getCreateLogMethod(), () -> request));
        try {
            return open(log);
        } catch (NotPermittedException mayOnlyCreate) { // the use of the log reports that
            return open(log, GetServersResponse.getDefaultInstance());
        } catch (LogReplacedException rejected) {
            throw rejected;
        } catch (LogUnavailableException lost) { // which would say that nothing has happened
            throw new OutcomeUnknownException(
                    "'%s' is created, but: %s".formatted(name, lost.getMessage()), lost);
        }
    }

    /// The log `name`, which is created if there is none.
    public NamedLog createIfAbsent(String name) {
        try {
            return create(name);
        } catch (IllegalArgumentException refused) {
            if (Status.fromThrowable(refused).getCode() != Status.Code.ALREADY_EXISTS) {
                throw refused;
            }
            return open(name);
        }
    }

    NamedLog open(String name) {
        return open(describe(name));
    }

    /// Whether there is a log `name`. This costs the cluster less than a description.
    boolean exists(String name) {
        try {
            var unused =
                    calls.read(
                            to(name, 0),
                            LogsGrpc.getGetServersMethod(),
                            GetServersRequest.getDefaultInstance());
            return true;
        } catch (IllegalArgumentException missing) {
            return false;
        }
    }

    NamedLog open(LogInfo log) {
        GetServersResponse servers =
                calls.read(
                        to(log.getName(), log.getId()),
                        LogsGrpc.getGetServersMethod(),
                        GetServersRequest.getDefaultInstance());
        servers.getServersList().forEach(one -> addresses.put(one.getId(), one.getRpcAddr()));
        return open(log, servers);
    }

    /// The same, but without a call if `log` says enough about its servers.
    NamedLog openListed(LogInfo log) {
        return PartitionPlaces.listed(log, addresses)
                .map(servers -> open(log, servers))
                .orElseGet(() -> open(log));
    }

    private NamedLog open(LogInfo log, GetServersResponse servers) {
        return opened.computeIfAbsent(
                log.getId(),
                id ->
                        new NamedLog(
                                new PartitionPlaces(channel, log.getName(), id, servers),
                                calls,
                                clients));
    }

    /// The logs on which this client has any right. While the cluster has no majority, the list is
    /// marked as stale.
    public ListLogsResponse list() {
        return list(true);
    }

    ListLogsResponse list(boolean acceptsStale) {
        var request = ListLogsRequest.newBuilder().setAcceptsStale(acceptsStale).build();
        return calls.read(channel, LogsGrpc.getListLogsMethod(), request);
    }

    /// The state of the log `name`. While the cluster has no majority, it is marked as stale.
    public LogInfo describe(String name) {
        return describe(name, false);
    }

    private LogInfo describe(String name, boolean refusesStale) {
        return calls.read(
                to(name, 0),
                LogsGrpc.getDescribeLogMethod(),
                DescribeLogRequest.newBuilder().setRefusesStale(refusesStale).build());
    }

    /// Changes what is set in `retention`. Appends to the log go on meanwhile.
    public LogInfo configure(String name, Retention retention) {
        return configure(name, retention, Map.of(), Set.of());
    }

    /// Changes `settings`, which have Kafka's names, in all partitions. Other settings stay.
    public LogInfo configure(String name, Map<String, String> settings) {
        return configure(name, Retention.getDefaultInstance(), settings, Set.of());
    }

    /// Makes both changes atomically, and returns the settings in `deleted` to their defaults.
    public LogInfo configure(
            String name, Retention retention, Map<String, String> settings, Set<String> deleted) {
        var request =
                ConfigureLogRequest.newBuilder()
                        .setRetention(retention)
                        .putAllSettings(settings)
                        .addAllDeletedSettings(deleted)
                        .build();
        return calls.change(to(name, 0), LogsGrpc.getConfigureLogMethod(), () -> request);
    }

    /// Deletes the log with its records and positions. Rejects the internal log `kafka:groups`.
    public void delete(String name) {
        if (name.equals(GROUPS)) {
            throw new IllegalArgumentException(
                    "'%1$s' is internal: it holds the committed offsets of all consumer groups. Delete single groups with proglog groups; if the partition is lost: %2$s"
                            .formatted(
                                    name,
                                    ShellCommand.of("proglog topic delete")
                                            .argument(name)
                                            .option("--discard-group-offsets")));
        }
        delete(name, DeleteLogRequest.getDefaultInstance());
    }

    /// Deletes the log `kafka:groups`, for when it is lost. Every consumer group loses its
    /// committed offsets, and continues as its `auto.offset.reset` says.
    public void discardGroupOffsets() {
        delete(GROUPS, DeleteLogRequest.newBuilder().setDiscardsGroupOffsets(true).build());
    }

    private void delete(String name, DeleteLogRequest request) {
        // The id keeps a retry from deleting a later log of the same name.
        long id = describe(name, true).getId();
        try {
            var unused = calls.change(to(name, id), LogsGrpc.getDeleteLogMethod(), () -> request);
        } catch (LogReplacedException | OutcomeUnknownException gone) {
            if (!isDeleted(gone)) {
                throw gone;
            }
        }
        NamedLog handle = opened.remove(id);
        if (handle != null) {
            deleted.add(handle);
            handle.release();
        }
    }

    // The response to a retry, which may come after an attempt in doubt.
    private static boolean isDeleted(Throwable failure) {
        Throwable last = failure instanceof OutcomeUnknownException ? failure.getCause() : failure;
        return last instanceof LogReplacedException replaced && replaced.isDeleted();
    }

    /// Begins to move the replica on the node `from`, if there is one, to the node `to`, or to one
    /// with the fewest replicas. [#describe] shows when no replica joins or leaves any more.
    public LogInfo move(String name, String from, Optional<String> to) {
        var request = MoveLogRequest.newBuilder().setFrom(from).setTo(to.orElse("")).build();
        return calls.change(to(name, 0), LogsGrpc.getMoveLogMethod(), () -> request);
    }

    /// Lets a log that has lost all replicas but one continue with that replica. Acknowledged
    /// records that it lacks are lost.
    public LogInfo recover(String name) {
        return calls.change(
                to(name, 0), LogsGrpc.getRecoverLogMethod(), RecoverLogRequest::getDefaultInstance);
    }

    /// Deletes this principal's position of `consumer` in the log `name`, or in the default log.
    public void deletePosition(Optional<String> name, String consumer) {
        deletePosition(toLog(name), consumer);
    }

    /// The same for a position of the principal `owner`, which is empty for a position without an
    /// owner. It needs an operator's permission.
    public void deletePosition(Optional<String> name, String owner, String consumer) {
        deletePosition(ConsumerOffsets.ofOwner(toLog(name), owner), consumer);
    }

    private void deletePosition(Channel log, String consumer) {
        var request = DeletePositionRequest.newBuilder().setName(consumer).build();
        var unused = calls.change(log, LogsGrpc.getDeletePositionMethod(), () -> request);
    }

    private Channel toLog(Optional<String> name) {
        return name.map(log -> to(log, 0)).orElse(channel);
    }

    /// Has the Kafka consumer `group`, which must have no members, go on at `offset` of the log
    /// `name`.
    public void resetGroup(String name, String group, long offset) {
        var request = ResetGroupRequest.newBuilder().setGroup(group).setOffset(offset).build();
        var unused = calls.change(to(name, 0), LogsGrpc.getResetGroupMethod(), () -> request);
    }

    /// Deletes the Kafka consumer `group`, which must have no members, with its committed offsets.
    public void deleteGroup(String group) {
        new DeleteGroupCall(calls, channel)
                .run(DeleteGroupRequest.newBuilder().setGroup(group).build());
    }

    /// Deletes the offsets that `group` has committed in `logs`, all or none. No member of the
    /// group may subscribe to their topics.
    public void deleteGroupOffsets(String group, List<String> logs) {
        if (logs.isEmpty()) {
            throw new IllegalArgumentException("name the logs whose offsets are to be deleted");
        }
        new DeleteGroupCall(calls, channel)
                .run(DeleteGroupRequest.newBuilder().setGroup(group).addAllLogs(logs).build());
    }

    /// The Kafka consumer groups on which this client has a permission, sorted by name.
    public List<GroupInfo> groups() {
        ListGroupsResponse page = groups(ListGroupsRequest.newBuilder());
        List<GroupInfo> all = new ArrayList<>(page.getGroupsList());
        while (page.getHasMore()) {
            page = groups(ListGroupsRequest.newBuilder().setAfter(all.getLast().getName()));
            all.addAll(page.getGroupsList());
        }
        return List.copyOf(all);
    }

    private ListGroupsResponse groups(ListGroupsRequest.Builder request) {
        return calls.read(channel, LogsGrpc.getListGroupsMethod(), request.build());
    }

    /// The state, the members and the committed offsets of the Kafka consumer group `name`.
    public GroupInfo describeGroup(String name) {
        return groups(ListGroupsRequest.newBuilder().setName(name)).getGroupsList().stream()
                .filter(group -> group.getName().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "there is no consumer group '%s'".formatted(name)));
    }

    /// Deletes the records of the log `name` below `offset`, and returns the remaining offsets. The
    /// replicas free their disks soon after. Other partitions of its topic are not changed.
    public OffsetRange trim(String name, long offset) {
        var request = TrimLogRequest.newBuilder().setOffset(offset).build();
        // The id keeps a retry from deleting records of a later log of the same name.
        long id = offset == 0 ? 0 : describe(name).getId();
        var left = calls.change(to(name, id), LogsGrpc.getTrimLogMethod(), () -> request);
        return new OffsetRange(left.getFirst(), left.getNext());
    }

    private Channel to(String name, long id) {
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(LogCalls.naming(name, id)));
    }

    void close() {
        opened.values().forEach(NamedLog::close);
        List.copyOf(deleted).forEach(NamedLog::close);
    }
}
