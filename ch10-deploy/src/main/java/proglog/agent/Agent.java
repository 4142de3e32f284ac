package proglog.agent;

import io.grpc.BindableService;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.NodeWiring;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedNode;
import proglog.console.Console;
import proglog.console.SettingView;
import proglog.grpc.LogServer;
import proglog.grpc.Parts;
import proglog.observability.AdminServer;
import proglog.observability.Health;
import proglog.observability.HealthMetrics;
import proglog.observability.Telemetry;
import proglog.security.Security;
import proglog.topics.TopicServer;

/// A complete node: starts all components in order and closes them in reverse. Thread-safe.
public final class Agent implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Agent.class);
    private static final Duration STOP_TIMEOUT = Duration.ofMillis(9_500);

    private final AgentConfig config;
    private final Parts parts;
    private final Health health;
    private final ReplicatedNode node;
    private final TopicServer logs;
    private final LogServer server;
    private final AdminServer admin;
    private final Meter meter;
    private final AtomicBoolean closed = new AtomicBoolean();

    private Agent(
            AgentConfig config,
            Parts parts,
            Health health,
            ReplicatedNode node,
            TopicServer logs,
            LogServer server,
            AdminServer admin,
            Meter meter) {
        this.config = config;
        this.parts = parts;
        this.health = health;
        this.node = node;
        this.logs = logs;
        this.server = server;
        this.admin = admin;
        this.meter = meter;
    }

    /// Starts the node that `settings` describe, and whose console shows them. Fails as
    /// [#start(AgentConfig)] does, and with a [ConfigurationException] for an invalid setting.
    public static Agent start(Configuration settings) throws IOException {
        return start(AgentConfig.of(settings), settings.shown(), InstantSource.system());
    }

    /// Starts a node. If that fails, closes what was started already; the message gives the reason
    /// in one line.
    public static Agent start(AgentConfig config) throws IOException {
        return start(config, List.of(), InstantSource.system());
    }

    static Agent start(AgentConfig config, List<SettingView> settings, InstantSource clock)
            throws IOException {
        Parts parts = new Parts();
        TopicServer logs = new TopicServer(config.zone(), config.replaceAfter(), clock);
        Runnable openReplicas = logs.holdReplicas();
        try {
            Agent agent = start(config, settings, logs, parts);
            openReplicas.run();
            return agent;
        } catch (IOException | RuntimeException failure) {
            openReplicas.run(); // closing waits for the steps that are queued
            parts.close();
            throw failure;
        }
    }

    private static Agent start(
            AgentConfig config, List<SettingView> settings, TopicServer logs, Parts parts)
            throws IOException {
        new DataDirectory(config.data()).prepare();
        Codecs.loadFor(config);
        StartFailure.requireFree(config.rpcBind());
        Security files =
                parts.add(
                        Security.open(
                                config.server(), config.access().model(), config.access().policy()),
                        Security::close);
        Security clients = files.with(logs.access().beside(files.rules()));
        NodeWiring wiring =
                NodeWiring.open(parts, Broker.ofCalls(clients), config.peer(), config.telemetry());
        Telemetry telemetry = wiring.telemetry();
        Health health = wiring.health();
        FileMetrics.showAll(parts, telemetry.meter(), clients, wiring.peers());
        AdminServer admin =
                parts.add(
                        AdminPort.start(config, clients, wiring, logs.access()),
                        AdminServer::close);
        if (config.probeBind().isPresent()) {
            parts.add(ProbePort.start(config.probeBind().get(), health), ProbePort::close);
        }
        Console console = AdminPort.console(config, settings, admin, telemetry);
        ReplicatedNode node =
                wiring.join(
                        Broker.withoutAgeLimit(config.node()),
                        log -> List.of(console.service(log)),
                        logs::around);
        Broker broker =
                new Broker(logs, node.log(), node.network(), clients.rules(), telemetry, parts);
        List<BindableService> services = broker.start(config, health);
        logs.expectOnAllNodes(clients::digests);
        logs.expectOnAllNodes(ClientCaFile.watch(config.server().authority(), parts));
        logs.watchReach(Endpoints.of(config), clients.tls(), wiring.peers());
        admin.addNote("logs", logs::readinessNote);
        parts.add(HealthMetrics.show(health, telemetry), Runnable::run);
        broker.serveHttp(admin, console);
        if (config.kafka().isPresent()) {
            console.watch(
                    broker.serveKafka(config.kafka().get(), clients, config.node().clusterId()));
        }
        LogServer server =
                wiring.serve(
                        config.rpcBind(), services, TopicServer.actions(), TopicServer::object);
        logs.watchLimits(() -> Map.of("grpc_connections", server.connectionUsage()));
        parts.add(logs, TopicServer::handOver); // the first step of closing
        return new Agent(config, parts, health, node, logs, server, admin, telemetry.meter());
    }

    /// Has all of the node's own metrics, from which the manual's tables are generated.
    Meter meter() {
        return meter;
    }

    /// The replicated log on this node.
    public ReplicatedLog log() {
        return node.log();
    }

    /// Completes with the reason when the node can no longer take part in the cluster and must be
    /// restarted.
    public CompletableFuture<String> failure() {
        return node.log().consensus().failure();
    }

    /// The address for clients.
    public InetSocketAddress rpcAddress() {
        return server.address();
    }

    /// The address of the admin port.
    public InetSocketAddress adminAddress() {
        return admin.address();
    }

    /// Stops the node: reports not ready, waits for the drain delay, transfers leadership,
    /// completes calls in flight, ends streams and closes everything. Returns after ten seconds at
    /// most and leaves the rest to the operating system. A node that leaves the cluster first hands
    /// over its replicas, for ten minutes at most. Closing again does nothing.
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            Deadline asked = Deadline.after(STOP_TIMEOUT);
            Deadline end = new Departure(config).leave(logs) ? Deadline.after(STOP_TIMEOUT) : asked;
            Thread stopping = Thread.ofPlatform().name("drain").daemon().start(this::drain);
            try {
                if (!stopping.join(Duration.ofNanos(end.remainingNanos()))) {
                    logger.warn("shutdown is not complete after {}; exiting", STOP_TIMEOUT);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void drain() {
        health.stopping();
        await(config.drainDelay());
        node.handOver();
        parts.close();
    }

    private static void await(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
