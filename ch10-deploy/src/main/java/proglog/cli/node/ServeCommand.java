package proglog.cli.node;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import proglog.agent.Agent;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.agent.Version;
import proglog.background.BackgroundFailures;

/// `proglog serve`: runs a node until the process is stopped.
@Command(
        name = "serve",
        description = {
            "Runs a node. Every option can also be set in the environment (PROGLOG_RPC_PORT for"
                + " --rpc-port) and in a file (rpc-port: 8400). Options override the environment,"
                + " which overrides the file. `proglog config` prints the result and where each"
                + " value comes from."
        },
        exitCodeList = {
            "1:cannot start: data in use, corrupt or another node's, directory not writable,"
                    + " disk full, port in use, certificate missing or invalid; or stopped after"
                    + " a disk error or lost data: restart the node",
            "2:unknown setting or invalid value"
        },
        footer = {
            "  proglog serve --node-name a --data-dir a --bootstrap",
            "  proglog serve --config-file b.yaml",
            "  PROGLOG_RPC_PORT=9400 proglog serve"
        })
public final class ServeCommand extends SettingsCommand {

    private static final Logger logger = LoggerFactory.getLogger(ServeCommand.class);

    /// The command, for use alone or as a subcommand of `proglog`.
    public static CommandLine commandLine() {
        return commandLine(new ServeCommand());
    }

    /// Returns when the node has stopped after a signal. Throws when the node can no longer take
    /// part in the cluster, so that the process ends and a supervisor can restart it.
    @Override
    public void run(Configuration settings) throws IOException, InterruptedException {
        KafkaImage.rejectForServe(settings, System.getenv());
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install(); // gRPC logs with java.util.logging
        BackgroundFailures.reportUncaught();
        Agent agent = Agent.start(settings);
        CompletableFuture<Optional<String>> end =
                new CompletableFuture<>(); // with the reason, unless it was stopped by a signal
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform()
                                .name("stop")
                                .unstarted(() -> {
                                    agent.close();
                                    end.complete(Optional.empty());
                                }));
        logger.info(
                "{} is up: clients call {}, version {}",
                settings.given(Setting.NODE_NAME).text(),
                agent.rpcAddress(),
                Version.text());
        HeapRelease.find().ifPresent(HeapRelease::start);
        var _ = agent.failure().thenAccept(why -> end.complete(Optional.of(why)));
        Optional<String> why = end.join();
        if (why.isPresent()) {
            throw new IOException("this node is out of service: " + why.get());
        }
    }
}
