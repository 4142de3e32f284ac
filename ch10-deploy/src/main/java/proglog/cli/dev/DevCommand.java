package proglog.cli.dev;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.HostPort;
import proglog.agent.Setting;
import proglog.background.BackgroundFailures;
import proglog.cli.dev.DevSettings.Listener;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.LocalNode;
import proglog.cli.node.NodeSearch;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.Parts;
import proglog.kafka.faults.DrawPlan;
import proglog.kafka.faults.FaultConfig;
import proglog.security.MutualTls;
import proglog.storage.UnsyncedDirectory;

/// `proglog dev`: runs one node without security until the process is stopped.
@Command(
        name = "dev",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs one node for development, until Ctrl-C: Kafka's protocol in plaintext on"
                    + " localhost:9092, topics on first use, and the console. It needs no file and"
                    + " no certificate, and every client may do everything.",
            "",
            "Like the image apache/kafka, it takes a broker's settings from variables such as"
                    + " KAFKA_LISTENERS and KAFKA_NUM_PARTITIONS, and in a container also from"
                    + " /mnt/shared/config/server.properties. It rejects a setting with which"
                    + " Kafka would behave differently.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "1:cannot start: port or directory in use, directory of another program; or stopped"
                    + " after a disk error",
            "2:wrong usage, or a rejected setting"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog dev",
            "  ./proglog dev --faults",
            "  ./proglog dev --port 19092 --data-dir dev-data",
            "  docker run -p 127.0.0.1:9092:9092 proglog:0.1.0-SNAPSHOT dev"
        })
public final class DevCommand implements Callable<Integer> {

    /// The name of the node, which makes it broker 1, as in Kafka's image.
    public static final String NODE = "dev-1";

    private static final Pattern STARTER =
            Pattern.compile("sh -c .* (/\\S*testcontainers_start\\.sh)");
    private static final Duration STOP_TIMEOUT = Duration.ofMillis(9_500);

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description =
                    "The port for Kafka's clients. With 0, all ports are free ones, and are"
                            + " printed. Default: KAFKA_LISTENERS, or 9092.")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = {"--data-dir", "--data"},
            paramLabel = "<dir>",
            description =
                    "Keep the data in this directory. Default: PROGLOG_DATA_DIR or KAFKA_LOG_DIRS;"
                        + " without them, delete the data at the end, or in the image keep it on a"
                        + " volume.")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = "--bind-addr",
            paramLabel = "<host>",
            description = "The address to listen on. Default: localhost; in the image 0.0.0.0.")
    private Optional<String> bind = Optional.empty();

    @Option(
            names = "--advertise-kafka-addr",
            paramLabel = "<host:port>",
            description =
                    "The address that Kafka's clients are told. Default:"
                            + " KAFKA_ADVERTISED_LISTENERS, or the one that a client has used.")
    private Optional<String> advertised = Optional.empty();

    @Option(
            names = "--rpc-port",
            paramLabel = "<port>",
            description =
                    "The port for Proglog's commands and clients; the console's port is 3 higher."
                            + " Default: PROGLOG_PORT or 8400, and a free port if that is taken.")
    private Optional<Integer> rpcPort = Optional.empty();

    @Option(
            names = "--faults",
            arity = "0..1",
            fallbackValue = "all",
            paramLabel = "<faults>",
            description =
                    "Strike the clients with faults that a correct application survives: all, or"
                        + " some of redelivery,lost-ack,rebalance,disconnect. Add ,seed=<number> to"
                        + " repeat a run, and ,spare=<client id or group> to leave one alone."
                        + " Default: PROGLOG_FAULTS, or none.")
    private Optional<String> faults = Optional.empty();

    @Option(names = "--starter-script", hidden = true)
    private Optional<Path> script = Optional.empty();

    @Spec private CommandSpec spec = CommandSpec.create();

    private final CommandContext context;
    private final Volumes volumes;

    public DevCommand(CommandContext context) {
        this(context, new Volumes(Path.of("/")));
    }

    DevCommand(CommandContext context, Volumes volumes) {
        this.context = context;
        this.volumes = volumes;
    }

    /// `arguments`, or those of this command if they are the shell command that Testcontainers'
    /// `KafkaContainer` gives an image.
    public static String[] insteadOfStarter(String... arguments) {
        Matcher starter = STARTER.matcher(String.join(" ", arguments));
        return starter.matches()
                ? new String[] {"dev", "--starter-script", starter.group(1)}
                : arguments;
    }

    // This thread also closes the node, so a signal during the start leaves nothing behind either.
    @Override
    public Integer call() throws IOException {
        CompletableFuture<Optional<String>> end = new CompletableFuture<>(); // with a failure
        CountDownLatch closed = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(end, closed), "stop"));
        try {
            serveUntil(end);
            return ExitCode.OK;
        } finally {
            closed.countDown();
        }
    }

    private void serveUntil(CompletableFuture<Optional<String>> end) throws IOException {
        try (Parts parts = new Parts()) {
            var _ = start(parts).thenAccept(why -> end.complete(Optional.of(why)));
            logAllFailures();
            Optional<String> failure = end.join();
            if (failure.isPresent()) {
                throw new IOException("this node is out of service: " + failure.get());
            }
        }
    }

    static void logAllFailures() {
        BackgroundFailures.reportUncaught();
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install(); // gRPC logs with java.util.logging
    }

    private static void stop(CompletableFuture<Optional<String>> end, CountDownLatch closed) {
        end.complete(Optional.empty());
        try {
            var _ = closed.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Starts the node, adds what it opens to `parts`, and prints how to reach it. Returns the
    /// node's failure.
    public CompletableFuture<String> start(Parts parts) throws IOException {
        boolean isContainer = context.variable("PROGLOG_CONTAINER").isPresent();
        KafkaVariables given = new KafkaVariables(context.environment());
        DevSettings kafka = merged(given, isContainer);
        Map<Setting, String> flags = kafka.flags();
        List<Listener> listeners = listeners(kafka);
        boolean isOpen = isContainer && !kafka.listensOnlyOnLoopback();
        DevAddresses addresses =
                DevAddresses.of(bind.orElse(isOpen ? "0.0.0.0" : "localhost"), isContainer);
        int usual = context.defaultPort();
        int rpc = rpcPort.orElse(port.equals(Optional.of(0)) ? 0 : usual);
        DevVariables variables = variables();
        variables.requireInEffect(kafka, addresses.bind().getHostAddress(), rpc);
        Optional<DrawPlan> drawn = drawPlan();
        var strikes = new StrikeLines(spec.commandLine().getErr());
        DevPlan plan =
                new DevPlan(
                        flags,
                        variables.ofTheNode(),
                        given.clusterId().orElse(DevPlan.CLUSTER_ID),
                        addresses,
                        listeners,
                        new FaultConfig(drawn, _ -> false, strikes),
                        checked("--rpc-port", rpc, DevPlan.ADMIN_OFFSET),
                        // A cluster of `up` may have the usual ports, or another `dev`.
                        rpcPort.isEmpty() && !variables.namesAPort());
        plan.requireFree("--port or --bind-addr");
        if (data.isEmpty()) {
            data = volumes.choose(variables.dataDirectory(), kafka.logDirectory(), isContainer);
        }
        Path directory = openDirectory(parts);
        CompletableFuture<MutualTls> peer = // a quarter of the start, so it gets a thread
                parts.add(
                        CompletableFuture.supplyAsync(new DevCertificates(directory)::make),
                        making -> making.handle((_, _) -> true).join());
        DevPlan.Running running = plan.start(directory, peer, parts);
        int bound = running.rpcPort();
        describe(addresses, running.listeners(), bound, bound == usual, kafka, drawn);
        return running.node().failure();
    }

    private Optional<DrawPlan> drawPlan() {
        return faults.or(() -> context.variable("PROGLOG_FAULTS"))
                .flatMap(text -> DrawPlan.parse(text, DrawPlan.anySeed()));
    }

    private Path openDirectory(Parts parts) throws IOException {
        if (data.isPresent()) {
            return parts.add(DevDirectory.kept(data.get()), DevDirectory::close).path();
        }
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        Path temporary = parts.add(DevDirectory.temporary(parent), DevDirectory::close).path();
        parts.add(UnsyncedDirectory.open(temporary), UnsyncedDirectory::close);
        return temporary;
    }

    // As in the image apache/kafka, a variable overrides the file.
    private DevSettings merged(KafkaVariables given, boolean isContainer) throws IOException {
        return (isContainer ? new MountedSettings(volumes.root()).read() : DevSettings.NONE)
                .with((script.isPresent() ? given.withScript(script.get()) : given).settings());
    }

    private DevVariables variables() {
        return DevVariables.of(
                context,
                Map.of(
                        Setting.DATA_DIR, data,
                        Setting.BIND_ADDR, bind,
                        Setting.RPC_PORT, rpcPort,
                        Setting.KAFKA_PORT, port,
                        Setting.ADVERTISE_KAFKA_ADDR, advertised));
    }

    private List<Listener> listeners(DevSettings kafka) {
        List<Listener> named = kafka.listeners(); // which rejects a listener that is to be secure
        int own = checked("--port", port.orElse(DevSettings.KAFKA_PORT), 0);
        return named.isEmpty() || port.isPresent() || advertised.isPresent()
                ? List.of(new Listener(own, advertised.map(HostPort::parse)))
                : named;
    }

    /// Returns `port`, after which `following` more ports must exist.
    private static int checked(String option, int port, int following) {
        int max = 65_535 - following;
        if (port < 0 || port > max) {
            throw new IllegalArgumentException(
                    "%s is %s, but must be 0 to %s".formatted(option, port, max));
        }
        return port;
    }

    private void describe(
            DevAddresses addresses,
            List<Listener> listeners,
            int rpc,
            boolean isUsual,
            DevSettings kafka,
            Optional<DrawPlan> drawn)
            throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        if (!addresses.bind().isLoopbackAddress()) {
            err.printf(
                    "proglog: warning: this node listens on %s without TLS or an ACL; every client"
                            + " that reaches it may do everything%n",
                    addresses.bind().getHostAddress());
        }
        kafka.notices(addresses.isContainer()).forEach(line -> err.println("proglog: " + line));
        List<String> misleading =
                Stream.of("PROGLOG_ADDR", "PROGLOG_CERTS")
                        .filter(name -> context.variable(name).isPresent())
                        .toList();
        if (!misleading.isEmpty()) {
            err.printf(
                    "proglog: warning: commands in this shell call another cluster until you unset"
                            + " %s%n",
                    String.join(" and ", misleading));
        }
        err.flush();
        boolean isDefault =
                isUsual
                        && misleading.isEmpty()
                        && addresses.local(rpc).host().equals(LocalNode.HOST)
                        && !NodeSearch.anyRuns(
                                new ClusterDirectory(context.clusterDirectory()).nodes());
        PrintWriter out = spec.commandLine().getOut();
        listeners.forEach(listener -> out.println("Kafka     " + addresses.shown(listener)));
        out.println("console   http://" + addresses.local(rpc + DevPlan.ADMIN_OFFSET));
        out.println("commands  " + (isDefault ? "" : "need --addr ") + addresses.local(rpc));
        out.println("data      " + data.map(Path::toString).orElse("is deleted at the end"));
        drawn.ifPresent(plan -> out.println("faults    --faults=" + plan.text() + " repeats them"));
        // KafkaContainer waits for these words of Kafka's.
        script.ifPresent(_ -> out.println("Transitioning from RECOVERY to RUNNING"));
        out.println("the node is ready; Ctrl-C stops it");
        out.flush();
    }
}
