package proglog.console;

import io.grpc.BindableService;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.CommitLog;
import proglog.background.BackgroundThread;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.grpc.Parts;
import proglog.http.Handler;
import proglog.kafka.KafkaPort;
import proglog.kafka.RejectedRequests;
import proglog.kafka.faults.Faults;
import proglog.loadbalance.ClusterService;
import proglog.loadbalance.FanOut;
import proglog.observability.AdminServer;
import proglog.security.Authorizer;
import proglog.topics.TopicServer;

/// A node's web console: shows the cluster as seen by this node, live.
///
/// It polls the other nodes only while a browser is connected, and costs the log no more than a few
/// reads. Thread-safe, except [#start] and [#close], which the node's start and stop code calls.
public final class Console implements AutoCloseable {

    private static final int VIEWERS = 64;

    private final String name;
    private final ConsoleAddresses consoles;
    private final PaceMeter pace;
    private final Path data;
    private final List<SettingView> settings;
    private final ReadPermits permits = new ReadPermits();
    private final Parts parts = new Parts();
    private volatile Optional<KafkaPort> kafka = Optional.empty();
    private volatile Supplier<List<RejectedRequests>> ofPeers = List::of; // set by start

    private Console(
            String name,
            ConsoleAddresses consoles,
            PaceMeter pace,
            Path data,
            List<SettingView> settings) {
        this.name = name;
        this.consoles = consoles;
        this.pace = pace;
        this.data = data;
        this.settings = List.copyOf(settings);
    }

    /// Creates the console of the node `name`; it serves no requests before [#start].
    ///
    /// @param address host:port that browsers use; reported to the other nodes
    /// @param metrics the metrics of chapter 6
    /// @param data the node's data directory
    /// @param settings the node's settings, without secrets
    public static Console of(
            String name,
            String address,
            Supplier<MetricSnapshots> metrics,
            Path data,
            List<SettingView> settings) {
        return new Console(
                name,
                new ConsoleAddresses(address),
                new PaceMeter(
                        metrics,
                        System::nanoTime,
                        work -> Thread.ofPlatform().daemon().name("console-pace").start(work)),
                data,
                settings);
    }

    /// The gRPC service through which other nodes' consoles read this node's status.
    public BindableService service(ReplicatedLog log) {
        return new StatusService(status(log), settings, this::rejections, consoles);
    }

    /// Shows the faults of `port`, and what it rejects.
    public void watch(KafkaPort port) {
        kafka = Optional.of(port);
    }

    private List<RejectedRequests> rejections() {
        return kafka.map(KafkaPort::rejections).orElse(List.of());
    }

    private LocalStatus status(ReplicatedLog log) {
        return new LocalStatus(name, consoles, log, pace, data);
    }

    /// Adds the console's routes to `admin` and starts polling.
    ///
    /// @param network connections to the other nodes
    /// @param log this node's log
    /// @param records the same log as clients see it, for the page's reads and appends
    public void start(AdminServer admin, PeerNetwork network, ReplicatedLog log, CommitLog records)
            throws IOException {
        PeerStatusClient peers = new PeerStatusClient(network, consoles);
        ofPeers = () -> rejectionsOf(log.consensus().nodes(), peers);
        LeadershipHistory history = new LeadershipHistory(InstantSource.system());
        ClusterView view =
                new ClusterView(
                        network.clusterId(),
                        status(log),
                        log.consensus()::nodes,
                        peers::statuses,
                        history,
                        new RecentRecords(
                                log), // not metered: these reads are not requests of clients
                        InstantSource.system());
        StateBroadcaster broadcaster =
                parts.add(new StateBroadcaster(VIEWERS), StateBroadcaster::close);
        parts.add(StatePoller.start(view, broadcaster), BackgroundThread::close);
        parts.add(
                log.consensus()
                        .listen(now -> {
                            history.add(now);
                            broadcaster.wakeUp();
                        }),
                Consensus.Registration::close);
        Map<String, Handler> data = new HashMap<>(new RecordRoutes(records, permits).byName());
        data.put("events", new EventStream(broadcaster));
        data.put(
                "positions",
                new PositionsRoute(new ClusterService(log)::positions, log, RecordOutcomes.NONE)
                        ::read);
        data.put(
                "settings",
                new SettingsRoute(name, settings, log.consensus()::nodes, peers::settings)::read);
        data.put("logs", _ -> PartitionRoutes.none());
        data.put("topics", _ -> TopicRoutes.none());
        data.put("groups", _ -> GroupRoutes.none());
        data.put("clients", _ -> ClientsRoute.none());
        data.put("notes", _ -> NodeNotesRoute.of(List.of(), Map.of()));
        new ConsoleRoutes(view, PageFiles.load(consoles), data, new AppendRoute(records)::append)
                .addTo(admin, new RequestGuard(consoles));
    }

    private List<RejectedRequests> rejectionsOf(List<ClusterNode> nodes, PeerStatusClient peers) {
        List<ClusterNode> others = nodes.stream().filter(one -> !one.name().equals(name)).toList();
        return FanOut.CALLS.map(others, peers::rejections).stream().flatMap(List::stream).toList();
    }

    /// Adds the routes for partitions, topics and groups to `admin`. `rules` say who sees which.
    public void show(TopicServer logs, Authorizer rules, AdminServer admin) {
        RequestGuard guard = new RequestGuard(consoles);
        new PartitionRoutes(logs, rules, permits).addTo(admin, guard);
        new TopicRoutes(logs, rules, permits).addTo(admin, guard);
        new GroupRoutes(logs, rules).addTo(admin, guard);
        var clients =
                new ClientsRoute(
                        () -> kafka.flatMap(KafkaPort::faults).map(Faults::live).orElse(List.of()),
                        () -> Stream.concat(rejections().stream(), ofPeers.get().stream()).toList(),
                        rules);
        admin.route("/console/clients", ConsoleRoutes.reading(guard, clients::read));
        admin.route(
                "/console/notes",
                ConsoleRoutes.reading(
                        guard, _ -> NodeNotesRoute.of(logs.nodeNotes(), logs.warnings())));
    }

    /// Stops polling and ends all event streams. Closing again does nothing.
    @Override
    public void close() {
        parts.close();
    }
}
