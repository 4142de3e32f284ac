package proglog.consensus;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.opentelemetry.instrumentation.runtimetelemetry.RuntimeTelemetry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.observability.Health;
import proglog.observability.HealthWatch;
import proglog.observability.RequestLogging;
import proglog.observability.RequestMetrics;
import proglog.observability.RequestTracing;
import proglog.observability.Telemetry;
import proglog.observability.TelemetryConfig;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.MutualTls;
import proglog.security.Security;
import proglog.security.TlsFiles;

/// Starts what every node has around its log, and adds each part to the [Parts] that close it. The
/// nodes of chapters 8 to 10 call [#open], [#join] and [#serve] in this order, and start their own
/// parts in between. Not thread-safe.
public final class NodeWiring {

    private static final Duration SLOW_REQUEST = Duration.ofSeconds(1);
    private static final Duration HEALTH_PERIOD = Duration.ofMillis(200);
    private static final Duration READY_PERIOD = Duration.ofSeconds(1);

    private final Parts parts;
    private final Security clients;
    private final MutualTls peers;
    private final Telemetry telemetry;
    private final Health health = new Health();
    private LongSupplier logId = () -> 0; // set by join

    private NodeWiring(Parts parts, Security clients, MutualTls peers, Telemetry telemetry) {
        this.parts = parts;
        this.clients = clients;
        this.peers = peers;
        this.telemetry = telemetry;
    }

    /// Reads the node's certificate for other nodes, and starts its telemetry.
    public static NodeWiring open(
            Parts parts, Security clients, TlsFiles peer, TelemetryConfig config)
            throws IOException {
        MutualTls peers = parts.add(MutualTls.open(peer), MutualTls::close);
        Telemetry telemetry = parts.add(Telemetry.start(config), Telemetry::close);
        parts.add(RuntimeTelemetry.create(telemetry.api()), RuntimeTelemetry::close);
        return new NodeWiring(parts, clients, peers, telemetry);
    }

    /// Joins the cluster, with the metrics and health checks of its consensus. Other nodes may call
    /// `services`.
    public ReplicatedNode join(
            NodeConfig config, Function<ReplicatedLog, List<? extends BindableService>> services)
            throws IOException {
        return join(config, services, UnaryOperator.identity());
    }

    /// The same, with the engine that `around` makes of the configured one.
    public ReplicatedNode join(
            NodeConfig config,
            Function<ReplicatedLog, List<? extends BindableService>> services,
            UnaryOperator<Engine> around)
            throws IOException {
        ReplicatedNode node =
                parts.add(
                        ReplicatedNode.join(config, peers, telemetry, services, around),
                        ReplicatedNode::close);
        parts.add(LogIdentity.start(node.log()), LogIdentity::close);
        logId = node.log().positions()::logId;
        Consensus<?> consensus = node.log().consensus();
        parts.add(ConsensusMetrics.show(consensus, telemetry.meter()), ConsensusMetrics::close);
        NodeChecks.add(health, consensus, config.self());
        return node;
    }

    /// Offers `services` to clients on `bind`; from then on the node can be ready. `actions` are
    /// the permissions that methods beyond the log's own require.
    public LogServer serve(
            InetSocketAddress bind,
            List<BindableService> services,
            Map<String, List<Action>> actions)
            throws IOException {
        return serve(bind, services, actions, (_, _) -> Authorizer.EVERYTHING);
    }

    /// The same, where `objects` names the object of a call by its method and headers.
    public LogServer serve(
            InetSocketAddress bind,
            List<BindableService> services,
            Map<String, List<Action>> actions,
            BiFunction<String, Metadata, String> objects)
            throws IOException {
        // Telemetry is the outermost interceptor, so it also counts rejected calls.
        LogServer.Builder observed =
                LogServer.builder()
                        .measure(RequestMetrics.in(telemetry))
                        .intercept(RequestTracing.in(telemetry))
                        .intercept(new RequestLogging(SLOW_REQUEST));
        LogServer.Builder guarded =
                clients.guard(observed, actions, objects)
                        .identify(logId)
                        .intercept(new AcknowledgementTrailers());
        services.forEach(guarded::serve);
        if (services.stream().anyMatch(LogService.class::isInstance)) { // another one might block
            guarded.handleDirectly("log.v1.Log/ProduceStream");
        }
        LogServer server = parts.add(guarded.start(bind), LogServer::close);
        health.listen(server::serving);
        parts.add(HealthWatch.start(health, HEALTH_PERIOD, READY_PERIOD), HealthWatch::close);
        health.started();
        return server;
    }

    /// The node's certificate for other nodes.
    public MutualTls peers() {
        return peers;
    }

    /// The node's metrics and traces.
    public Telemetry telemetry() {
        return telemetry;
    }

    /// The node's health checks.
    public Health health() {
        return health;
    }
}
