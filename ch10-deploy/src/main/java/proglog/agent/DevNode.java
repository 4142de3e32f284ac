package proglog.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.Deadline;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusMetrics;
import proglog.consensus.NodeChecks;
import proglog.consensus.PeerNetwork;
import proglog.consensus.PositionCommand;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedLogConfig;
import proglog.consensus.jraft.JRaftConsensus;
import proglog.console.Console;
import proglog.console.RejectionPage;
import proglog.console.SettingView;
import proglog.grpc.LogServer;
import proglog.grpc.Parts;
import proglog.http.Caller;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import proglog.kafka.DevListener;
import proglog.kafka.KafkaPort;
import proglog.kafka.faults.FaultConfig;
import proglog.observability.AdminServer;
import proglog.observability.Health;
import proglog.observability.HealthWatch;
import proglog.observability.RequestMetrics;
import proglog.observability.StorageMetrics;
import proglog.observability.Telemetry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.MutualTls;
import proglog.security.Security;
import proglog.security.Subject;
import proglog.topics.TopicServer;
import proglog.topics.Topics;

/// A cluster of one, for `proglog dev` and the test kit. Unlike an [Agent] it has no gossip, so it
/// starts sooner and needs no flags for the JVM. Not thread-safe.
public final class DevNode {

    private static final Duration START = Duration.ofMinutes(1);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);
    private static final Authorizer EVERYONE =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return true;
                }

                @Override
                public long generation() {
                    return 0;
                }
            };

    private final AgentConfig config;
    private final Parts parts;
    private final Telemetry telemetry;
    private final Health health = new Health();
    private final TopicServer logs = new TopicServer();

    /// A node that serves.
    ///
    /// @param failure like [Agent#failure]
    /// @param kafka its port for Kafka's clients
    public record Started(CompletableFuture<String> failure, KafkaPort kafka) {}

    private DevNode(AgentConfig config, Telemetry telemetry, Parts parts) {
        this.config = config;
        this.parts = parts;
        this.telemetry = telemetry;
    }

    /// Starts the node of `proglog dev`, whose clients need no certificate and may do everything.
    /// Adds its components to `parts`, also if it fails. Returns when the node serves.
    ///
    /// @param peer for the Raft port on loopback, where the node calls itself
    /// @param kafkaClusterId what Kafka's clients are told
    public static Started start(
            Configuration settings,
            CompletableFuture<MutualTls> peer,
            List<DevListener> listeners,
            FaultConfig faults,
            String kafkaClusterId,
            Parts parts)
            throws IOException {
        AgentConfig config = AgentConfig.of(settings);
        Codecs codecs = parts.add(Codecs.start(config.data()), Codecs::close);
        Telemetry telemetry = parts.add(Telemetry.start(config.telemetry()), Telemetry::close);
        DevNode node = new DevNode(config, telemetry, parts);
        AdminServer admin = parts.add(node.startAdmin(peer), AdminServer::close);
        LogServer.Builder server = LogServer.builder().measure(RequestMetrics.in(telemetry));
        Broker broker = node.serve(peer.join(), EVERYONE, server);
        List<SettingView> chosen =
                settings.shown().stream().filter(one -> !one.origin().equals("default")).toList();
        codecs.await();
        Console console = AdminPort.console(config, chosen, admin, telemetry);
        broker.serveHttp(admin, console);
        int autoCreate = SettingType.limit(settings.text(Setting.KAFKA_AUTO_CREATE));
        KafkaPort kafka =
                broker.serveKafkaForDev(listeners, faults, autoCreate, kafkaClusterId, admin);
        console.watch(kafka);
        var _ = Deadline.after(START).poll(POLL_PERIOD, () -> node.logs.starting().isEmpty());
        node.health.started();
        parts.add(HealthWatch.start(node.health, Duration.ofSeconds(1)), HealthWatch::close);
        return new Started(broker.failure(), kafka);
    }

    /// Starts the node of the test kit, which `clients` guards and which has no admin port. Adds
    /// its components to `parts`, also if it fails. Returns the topics for Kafka's port, which the
    /// kit loads apart from the application's `kafka-clients`.
    public static Topics startEmbedded(AgentConfig config, Security clients, Parts parts)
            throws IOException {
        DevNode node = new DevNode(config, Telemetry.off(), parts);
        MutualTls peer = parts.add(MutualTls.open(config.peer()), MutualTls::close);
        Security both = clients.with(node.logs.access().beside(clients.rules()));
        LogServer.Builder server =
                Broker.ofCalls(both)
                        .guard(LogServer.builder(), TopicServer.actions(), TopicServer::object);
        var _ = node.serve(peer, both.rules(), server);
        return node.logs.topics();
    }

    private AdminServer startAdmin(CompletableFuture<MutualTls> peer) throws IOException {
        return AdminServer.start(
                config.admin().bind(),
                health,
                telemetry.prometheus()::scrape,
                (request, next) -> new RejectionPage().apply(request, one -> admit(one, next)),
                () -> peer.join().acceptOperator());
    }

    private Broker serve(MutualTls peer, Authorizer rules, LogServer.Builder server)
            throws IOException {
        PeerNetwork network =
                parts.add(PeerNetwork.open(peer, config.node().clusterId()), PeerNetwork::close);
        ReplicatedLog log = lead(network);
        Broker broker = new Broker(logs, log, network, rules, telemetry, parts);
        broker.start(config, health).forEach(server::serve);
        parts.add(
                server.identify(log.positions()::logId).start(config.rpcBind()), LogServer::close);
        return broker;
    }

    private ReplicatedLog lead(PeerNetwork network) throws IOException {
        StorageMetrics disk = StorageMetrics.in(telemetry);
        ConsensusConfig raft = Broker.withoutAgeLimit(config.node()).consensus().withDisk(disk);
        ReplicatedLog log =
                parts.add(
                        ReplicatedLog.join(
                                logs.around(JRaftConsensus.engine(raft, network)),
                                network,
                                ReplicatedLogConfig.of(raft.self(), raft.directory())),
                        ReplicatedLog::close);
        parts.add(disk.watch(log::segments), StorageMetrics.Watch::close);
        parts.add(
                ConsensusMetrics.show(log.consensus(), telemetry.meter()), ConsensusMetrics::close);
        NodeChecks.add(health, log.consensus(), raft.self());
        network.start(
                new InetSocketAddress(
                        InetAddress.ofLiteral("127.0.0.1"), config.node().raftBind().getPort()));
        var _ = log.consensus().awaitLeader(START);
        Deadline.after(START).await(log.consensus().barrier());
        if (log.positions().logId() == 0) { // by which a client tells this run from the last one
            long term = log.consensus().leadership().term();
            Deadline.after(START).await(log.consensus().propose(term, PositionCommand.newLogId()));
        }
        return log;
    }

    // Every caller counts as a user of this machine, who may also name it by an IP address. The
    // gate still rejects foreign web pages, and appends to internal logs.
    private static Response admit(Request request, Handler next) {
        Map<String, List<String>> headers = new HashMap<>(request.headers());
        if (request.header("host").matches("([\\d.]+|\\[.*])(:\\d+)?")) {
            headers.put("host", List.of("localhost"));
        }
        var local = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Request trusted =
                new Request(
                        request.method(),
                        request.path(),
                        request.query(),
                        headers,
                        request.body(),
                        new Caller(local, Optional.empty()));
        return new LogGate(EVERYONE, true).apply(trusted, _ -> next.handle(request));
    }
}
