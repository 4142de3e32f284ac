package proglog.consensus;

import io.grpc.BindableService;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.grpc.ServerCommand;
import proglog.observability.AdminServer;
import proglog.observability.Health;
import proglog.observability.MeteredLog;
import proglog.observability.Telemetry;
import proglog.observability.TelemetryConfig;
import proglog.security.Action;
import proglog.security.Security;
import proglog.security.TlsFiles;
import proglog.security.cli.SecurityOptions;

/// A command that starts a node of a cluster: the `Main` of this chapter, and that of chapter 9,
/// whose node offers one more service. Chapter 10 starts its nodes from settings instead.
public abstract class NodeCommand extends ServerCommand {

    @Mixin private NodeOptions node = new NodeOptions();

    @Mixin private SecurityOptions security = new SecurityOptions();

    @Option(
            names = "--otlp",
            paramLabel = "<url>",
            description = "Send traces and metrics to this URL, as OTLP over HTTP. Default: none.")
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
        TlsFiles peer = TlsFiles.in(security.certificates(), "peer");
        NodeWiring wiring = NodeWiring.open(parts, clients, peer, telemetryConfig());
        Telemetry telemetry = wiring.telemetry();
        Health health = wiring.health();
        AdminServer admin =
                parts.add(
                        AdminServer.start(node.adminBind(), health, telemetry.prometheus()::scrape),
                        AdminServer::close);
        admin.route("/traces", telemetry.traces());

        ReplicatedNode joined = wiring.join(node.config(), _ -> List.of());
        ReplicatedLog log = joined.log();
        List<BindableService> services = new ArrayList<>(services(log));
        services.addFirst(
                new LogService(log.forClients(MeteredLog.over(log, telemetry)), log::nodes));
        wiring.serve(node.rpcBind(), services, actions());
        parts.add(joined, ReplicatedNode::handOver);
        parts.add(health, Health::stopping);
        var _ = log.consensus().failure().thenAccept(NodeCommand::exit);
    }

    private TelemetryConfig telemetryConfig() {
        TelemetryConfig local = TelemetryConfig.of("proglog", node.name());
        return otlp.map(local::withOtlp).orElse(local);
    }

    // On a thread of its own: the exit waits until the node is closed, and the calling thread is a
    // part of the node.
    private static void exit(String why) {
        // No static field: a subclass may set where log lines go before the first logger exists.
        LoggerFactory.getLogger(NodeCommand.class)
                .error("the process is exiting and must be restarted: {}", why);
        Thread.ofPlatform().name("exit").start(() -> System.exit(CommandLine.ExitCode.SOFTWARE));
    }
}
