package proglog.agent;

import io.grpc.BindableService;
import io.opentelemetry.api.metrics.ObservableLongCounter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLog;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.EngineKind;
import proglog.consensus.NodeConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.console.Console;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.http.Handler;
import proglog.kafka.DevListener;
import proglog.kafka.KafkaConfig;
import proglog.kafka.KafkaPort;
import proglog.kafka.faults.FaultConfig;
import proglog.observability.AdminServer;
import proglog.observability.Health;
import proglog.observability.MeteredLog;
import proglog.observability.Telemetry;
import proglog.security.Authorizer;
import proglog.security.Security;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.TopicServer;
import proglog.topics.access.Permissions;

/// Wires the broker on top of a node's default log: topics, the services for clients with their
/// permissions, backups, the balancer and Kafka's port. An [Agent] and a [DevNode] join a cluster
/// in their own ways, and then start this. Not thread-safe.
final class Broker {

    private static final Logger logger = LoggerFactory.getLogger(Broker.class);

    private final TopicServer logs;
    private final ReplicatedLog log;
    private final PeerNetwork network;
    private final Authorizer rules;
    private final Telemetry telemetry;
    private final Parts parts;
    private final CommitLog metered;

    /// @param log the default log, whose engine comes from [TopicServer#around] of `logs`
    /// @param parts gets everything that the broker starts
    Broker(
            TopicServer logs,
            ReplicatedLog log,
            PeerNetwork network,
            Authorizer rules,
            Telemetry telemetry,
            Parts parts) {
        this.logs = logs;
        this.log = log;
        this.network = network;
        this.rules = rules;
        this.telemetry = telemetry;
        this.parts = parts;
        this.metered = MeteredLog.over(log, telemetry);
    }

    /// The configuration with which the default log of `node` must start. Its age limit begins once
    /// the catalogue has said whether a restore holds it back.
    static NodeConfig withoutAgeLimit(NodeConfig node) {
        ConsensusConfig raft = node.consensus();
        return node.engine() != EngineKind.JRAFT // the others reject an age limit
                ? node
                : new NodeConfig(
                        node.clusterId(),
                        raft.withRetention(raft.retainBytes(), SegmentedLogConfig.FOREVER),
                        node.engine(),
                        node.membership(),
                        node.raftBind(),
                        node.expected(),
                        node.leavesOnStop());
    }

    /// Starts the node's replicas, and returns the services for clients. Call this first.
    List<BindableService> start(AgentConfig config, Health health) throws IOException {
        ConsensusConfig raft = config.node().consensus();
        int replicas = config.maxLogCopies();
        ReplicaCapacity.ofThisProcess().shortages(replicas).forEach(logger::warn);
        BindableService topics =
                parts.add(logs, TopicServer::close)
                        .start(log, network, raft, replicas, rules, telemetry);
        logs.topics().configs().use(config.kafkaSettings());
        logs.access()
                .useLogIn(
                        config.kafka()
                                .filter(kafka -> SideSettings.takePasswords(kafka.listeners()))
                                .isPresent());
        logs.topics().transactions().limitTimeout(config.transactionMaxTimeout());
        logs.topics().expiry().retainOffsets(config.offsetsRetention());
        Map<String, String> common = CommonSettings.of(config);
        logs.expectOnAllNodes(() -> common);
        logs.watchLimits(new ProcessLimits()::usage);
        health.addReady("logs", logs::starting).listen(logs::reportReady);
        parts.add(BackgroundMetrics.show(telemetry.meter()), ObservableLongCounter::close);
        return List.of(
                new LogService(log.forClients(metered), log::nodes),
                logs.clusterService(),
                topics,
                logs.balancerService(rules),
                logs.topics().expiry().service(rules),
                logs.accessService(rules),
                BackupService.open(
                        log.consensus(), config.data(), new PartitionBackups(logs, rules)));
    }

    /// `clients`, where the table of permissions decides each gRPC call.
    static Security ofCalls(Security clients) {
        return clients.with(Permissions.ofCalls(clients.rules()));
    }

    /// See [Agent#failure].
    CompletableFuture<String> failure() {
        return log.consensus().failure();
    }

    /// Serves `console` and the HTTP API on the admin port.
    void serveHttp(AdminServer admin, Console console) throws IOException {
        console.start(admin, network, log, metered);
        parts.add(console, Console::close).show(logs, rules, admin);
        new HttpLogs(metered, logs).addTo(admin);
    }

    /// Opens Kafka's port for the callers that `clients` admits.
    KafkaPort serveKafka(KafkaConfig config, Security clients, String clusterId)
            throws IOException {
        KafkaPort port =
                KafkaPort.start(config, logs.topics(), clients, telemetry.meter(), clusterId);
        logs.watchLimits(port::usage);
        logs.watchFailedLogins(port::failedLogins);
        FileMetrics.showUsers(parts, telemetry.meter(), parts.add(port, KafkaPort::close));
        if (!config.isPlaintext() || config.listeners().size() > 1) {
            logs.expectOnAllNodes(() -> CommonSettings.usersFile(port));
        }
        return port;
    }

    /// Opens Kafka's port for everyone, and serves its fault rules on the admin port.
    KafkaPort serveKafkaForDev(
            List<DevListener> listeners,
            FaultConfig config,
            int autoCreate,
            String clusterId,
            AdminServer admin)
            throws IOException {
        KafkaPort port =
                KafkaPort.startForDev(
                        listeners, config, autoCreate, logs.topics(), telemetry.meter(), clusterId);
        logs.watchLimits(parts.add(port, KafkaPort::close)::usage);
        Handler faults = port.faults().orElseThrow().route();
        for (String path : List.of("/faults", "/faults/")) {
            admin.route(path, Map.of("GET", faults, "POST", faults, "DELETE", faults));
        }
        return port;
    }
}
