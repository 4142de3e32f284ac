package proglog.consensus;

import io.grpc.BindableService;
import io.opentelemetry.instrumentation.runtimetelemetry.RuntimeTelemetry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.CommitLog;
import proglog.consensus.node.NodeChecks;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.grpc.ServerCommand;
import proglog.observability.AdminServer;
import proglog.observability.Health;
import proglog.observability.HealthWatch;
import proglog.observability.MeteredLog;
import proglog.observability.RequestLogging;
import proglog.observability.RequestMetrics;
import proglog.observability.RequestTracing;
import proglog.observability.Telemetry;
import proglog.observability.TelemetryConfig;
import proglog.security.Action;
import proglog.security.MutualTls;
import proglog.security.Security;
import proglog.security.SecurityOptions;
import proglog.security.TlsFiles;

/// A command that starts a node of a cluster: this chapter's `Main`, and those of later chapters,
/// whose nodes offer more services.
public abstract class NodeCommand extends ServerCommand {

    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final Duration HEALTH_PERIOD = Duration.ofMillis(200);
    private static final Duration READY_PERIOD = Duration.ofSeconds(1);

    @Mixin private NodeOptions node = new NodeOptions();

    @Mixin private SecurityOptions security = new SecurityOptions();

    @Option(
            names = "--otlp",
            paramLabel = "<url>",
            description = "Send traces and metrics there, as OTLP over HTTP. Default: nowhere.")
    private Optional<URI> otlp = Optional.empty();

    /// A node that offers only the log.
    protected NodeCommand() {}

    /// The services for clients, besides `log` itself.
    protected List<BindableService> services(ReplicatedLog log) {
        return List.of();
    }

    /// The permissions that the methods of these services require, as
    /// [proglog.security.Authorization#with] takes them.
    protected Map<String, List<Action>> actions() {
        return Map.of();
    }

    @Override
    protected final void start(Parts parts) throws IOException {
        node.requireSensible();
        Security clients = parts.add(security.open(), Security::close);
        MutualTls peers =
                parts.add(
                        MutualTls.open(TlsFiles.in(security.certificates(), "peer")),
                        MutualTls::close);
        Telemetry telemetry = parts.add(Telemetry.start(telemetryConfig()), Telemetry::close);
        parts.add(RuntimeTelemetry.create(telemetry.api()), RuntimeTelemetry::close);
        Health health = new Health();
        AdminServer admin =
                parts.add(
                        AdminServer.start(node.adminBind(), health, telemetry.prometheus()::scrape),
                        AdminServer::close);
        admin.route("/traces", telemetry.traces());

        ReplicatedNode joined =
                parts.add(
                        ReplicatedNode.join(node.config(), peers, telemetry, _ -> List.of()),
                        ReplicatedNode::close);
        Consensus<?> consensus = joined.log().consensus();
        parts.add(ConsensusMetrics.show(consensus, telemetry.meter()), ConsensusMetrics::close);
        NodeChecks.add(health, consensus, node.config().self());
        LogServer server =
                parts.add(
                        server(clients, telemetry, joined.log()).start(node.rpcBind()),
                        LogServer::close);
        health.listen(server::serving);
        parts.add(HealthWatch.start(health, HEALTH_PERIOD, READY_PERIOD), HealthWatch::close);
        health.started();
        parts.add(joined, ReplicatedNode::handOver);
        parts.add(health, Health::stopping);
        var _ = consensus.failure().thenAccept(NodeCommand::exit);
    }

    private TelemetryConfig telemetryConfig() {
        TelemetryConfig local = TelemetryConfig.of("proglog", node.name());
        return otlp.map(local::withOtlp).orElse(local);
    }

    private LogServer.Builder server(Security clients, Telemetry telemetry, ReplicatedLog log) {
        CommitLog metered = MeteredLog.over(log, telemetry);
        LogServer.Builder observed =
                LogServer.builder()
                        .measure(RequestMetrics.in(telemetry))
                        .intercept(RequestTracing.in(telemetry))
                        .intercept(new RequestLogging(SLOW));
        LogServer.Builder server =
                clients.guard(observed, actions())
                        .intercept(new AcknowledgementTrailers())
                        .serve(new LogService(metered, log::nodes));
        services(log).forEach(server::serve);
        return server;
    }

    // On a thread of its own: the exit waits until the node is closed, and the calling thread is a
    // part of the node.
    private static void exit(String why) {
        // No static field: a subclass may set where log lines go before the first logger exists.
        LoggerFactory.getLogger(NodeCommand.class)
                .error("the process ends, and must be started again: {}", why);
        Thread.ofPlatform().name("exit").start(() -> System.exit(CommandLine.ExitCode.SOFTWARE));
    }
}
