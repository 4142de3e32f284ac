package proglog.topics;

import io.grpc.StatusRuntimeException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.grpc.Failures;
import proglog.topics.MomentSearch.Pin;
import proglog.topics.MomentSearch.Round;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.BackupCallsGrpc;
import proglog.topics.v1.BackupCallsGrpc.BackupCallsBlockingStub;
import proglog.topics.v1.BackupLease;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.PinRequest;
import proglog.topics.v1.PinResponse;
import proglog.topics.v1.ReadPinnedRequest;
import proglog.topics.v1.ReadPinnedResponse;

/// The calls of one backup to the nodes from which it takes its snapshots. It prefers this node's
/// replicas, and turns to another replica after a failure. For one thread, except [#renew].
final class BackupSources implements MomentSearch.Cluster {

    /// How often [#renew] is due.
    static final Duration RENEWAL = Duration.ofSeconds(5);

    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration LEASE_CALL = Duration.ofSeconds(3);
    private static final Duration WAY_BACK = Duration.ofMillis(500); // of a response
    private static final Duration READ_CALL = Duration.ofMinutes(1);

    private final Routes routes;
    private final ReplicaContext node;
    private final PinnedSnapshots own;
    // Two running backups with one number would end each other's leases, and fail.
    private final long backup = new SecureRandom().nextLong();
    private final Map<Long, String> sources = new HashMap<>(); // of the last pin of each log
    private final Map<Long, Integer> failures = new HashMap<>(); // their number for each log
    private Map<Long, PartitionEntry> partitions = Map.of(); // by the last call of logs
    private boolean isHeld;

    BackupSources(Routes routes, PinnedSnapshots own) {
        this.routes = routes;
        this.node = routes.node();
        this.own = own;
    }

    private Stream<String> others() {
        return node.reports().names().stream()
                .filter(name -> !name.equals(node.name()) && !node.reports().isDown(name));
    }

    /// The names of the partitions in the last result of [#logs], by their ids.
    Map<Long, String> names() {
        return partitions.values().stream()
                .collect(Collectors.toMap(PartitionEntry::getId, PartitionEntry::getName));
    }

    /// Begins or renews the leases.
    void renew() {
        lease(BackupLease.newBuilder().setKeepMillis(LEASE.toMillis()), LEASE_CALL);
    }

    /// Lets the nodes delete all snapshots but `pins`.
    void keepOnly(Map<Long, Pin> pins) {
        BackupLease.Builder terms = BackupLease.newBuilder().setKeepMillis(LEASE.toMillis());
        pins.forEach((log, pin) -> terms.putSources(log, pin.node()));
        lease(terms, LEASE_CALL);
    }

    /// Ends the leases, so that the nodes delete the snapshots.
    void end() {
        lease(BackupLease.newBuilder(), LEASE_CALL);
    }

    // Clients wait meanwhile, so a silent node gets little time.
    @Override
    public void hold(Duration time) {
        isHeld = time.isPositive();
        lease(
                BackupLease.newBuilder()
                        .setKeepMillis(LEASE.toMillis())
                        .setHoldMillis(time.toMillis()),
                WAY_BACK.dividedBy(2));
    }

    private void lease(BackupLease.Builder terms, Duration wait) {
        BackupLease lease = terms.setBackup(backup).build();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        Stream.concat(others(), Stream.of(node.name()))
                .forEach(name ->
                        calls.add(
                                begin(() ->
                                        call(
                                                name,
                                                LEASE_CALL,
                                                () -> own.lease(lease),
                                                other -> other.lease(lease)))));
        Deadline deadline = Deadline.after(wait);
        for (CompletableFuture<?> call : calls) {
            try {
                var _ = deadline.await(call);
            } catch (CommitLogException _) {
                // a node that is needed fails a pin or a read
            }
        }
    }

    @Override
    public Set<Long> logs() {
        Collection<PartitionEntry> all = node.catalogue().state().getPartitionsMap().values();
        all.forEach(node.catalogue().sharedIds()::requireServed);
        partitions =
                all.stream()
                        .collect(Collectors.toMap(PartitionEntry::getId, partition -> partition));
        Set<Long> logs = new HashSet<>(partitions.keySet());
        logs.add(PinnedSnapshots.DEFAULT_LOG);
        return logs;
    }

    @Override
    public Round pin(Set<Long> logs, Deadline deadline) {
        Duration wait = Duration.ofNanos(Math.max(0, deadline.remainingNanos()));
        Round round = new Round(new HashMap<>(), new HashMap<>());
        Map<String, PinRequest.Builder> requests = new HashMap<>();
        for (long log : logs) {
            source(log)
                    .ifPresentOrElse(
                            name ->
                                    requests.computeIfAbsent(name, _ -> PinRequest.newBuilder())
                                            .putLogs(log, generation(log)),
                            () -> round.failures().put(log, "no replica is up"));
        }
        Map<String, CompletableFuture<PinResponse>> calls = new HashMap<>();
        requests.forEach((name, requested) -> {
            PinRequest request = requested.setBackup(backup).setWaitMillis(wait.toMillis()).build();
            calls.put(
                    name,
                    begin(() ->
                            call(
                                    name,
                                    wait.plus(WAY_BACK),
                                    () -> own.pin(request),
                                    other -> other.pin(request))));
        });
        Deadline responses = Deadline.after(wait.plus(WAY_BACK));
        requests.forEach((name, requested) ->
                collect(
                        name,
                        requested.getLogsMap(),
                        () -> responses.await(Objects.requireNonNull(calls.get(name))),
                        round));
        if (!isHeld) { // the end of a hold says nothing against a replica
            for (long log : round.failures().keySet()) {
                sources.remove(log);
                failures.merge(log, 1, Integer::sum);
            }
        }
        return round;
    }

    private void collect(
            String name, Map<Long, Integer> requested, Supplier<PinResponse> call, Round round) {
        try {
            PinResponse response = call.get();
            round.failures().putAll(response.getFailuresMap());
            response.getIndexesMap()
                    .forEach((log, index) -> {
                        round.pins().put(log, new Pin(name, generation(log), index));
                        sources.put(log, name);
                    });
        } catch (CommitLogException failure) {
            String reason =
                    failure instanceof OutcomeUnknownException
                            ? "node '%s' does not respond".formatted(name)
                            : String.valueOf(failure.getMessage());
            requested.keySet().forEach(log -> round.failures().put(log, reason));
        }
    }

    private int generation(long log) {
        return partitions.getOrDefault(log, PartitionEntry.getDefaultInstance()).getGeneration();
    }

    private Optional<String> source(long log) {
        PartitionEntry partition = partitions.get(log);
        if (partition == null || sources.containsKey(log)) {
            return Optional.of(sources.getOrDefault(log, node.name()));
        }
        List<String> replicas =
                Stream.concat(
                                routes.here(partition).map(_ -> node.name()).stream(),
                                routes.servers(partition).stream().map(ClusterNode::name))
                        .distinct()
                        .toList();
        return replicas.isEmpty()
                ? Optional.empty()
                : Optional.of(replicas.get(failures.getOrDefault(log, 0) % replicas.size()));
    }

    @Override
    public String describe(long log) {
        return Optional.ofNullable(partitions.get(log))
                .map(partition -> "partition '%s'".formatted(partition.getName()))
                .orElse("the default log");
    }

    /// The bytes of the snapshot `pin` of `log`, from `position` on.
    ReadPinnedResponse read(long log, Pin pin, long position) {
        ReadPinnedRequest request =
                ReadPinnedRequest.newBuilder()
                        .setBackup(backup)
                        .setLog(log)
                        .setIndex(pin.index())
                        .setPosition(position)
                        .build();
        return call(
                pin.node(), READ_CALL, () -> own.read(request), other -> other.readPinned(request));
    }

    private static <T> CompletableFuture<T> begin(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, Thread.ofVirtual().name("log-backup")::start);
    }

    private <T> T call(
            String name,
            Duration timeout,
            Supplier<T> here,
            Function<BackupCallsBlockingStub, T> there) {
        if (name.equals(node.name())) {
            return here.get();
        }
        ClusterNode other =
                node.reports()
                        .node(name)
                        .orElseThrow(() ->
                                new LogUnavailableException("node '%s' has left".formatted(name)));
        try {
            return there.apply(
                    BackupCallsGrpc.newBlockingStub(
                                    node.network()
                                            .group(Routes.NODES_GROUP)
                                            .channel(other.raftAddress()))
                            .withDeadlineAfter(timeout));
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }
}
