package proglog.torture;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.grpc.StatusLine;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// `proglog torture`: tries to break a cluster's promises.
@Command(
        name = "proglog torture",
        mixinStandardHelpOptions = true,
        version = "faults: kills, pauses, partitions, disks, power, clocks, members",
        sortOptions = false,
        description = {
            "Runs a cluster of processes under load, injects faults, and checks that it kept its"
                + " promises. Prints a report. Needs Linux; network and disk faults also need root,"
                + " and are left out otherwise."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all promises were kept",
            "1:a promise was broken, or the run failed",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  sudo ./proglog torture --faults 40",
            "  sudo ./proglog torture --minutes 30 --nodes 5 --seed 7",
            "  ./proglog torture --minutes 5 --engine atomix --keep torture-logs"
        })
public final class Main implements Callable<Integer> {

    // A strong reference: otherwise the logger is collected and loses its level.
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    /// The main class of the nodes.
    static final String NODE = "proglog.consensus.Main";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--minutes",
            paramLabel = "<n>",
            defaultValue = "10",
            description = "Duration of the run. Default: ${DEFAULT-VALUE}.")
    private long minutes;

    @Option(
            names = "--faults",
            paramLabel = "<n>",
            description = "Stop after this number of faults, which are shorter then.")
    private @Nullable Integer faults;

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            description =
                    "Seed of the fault schedule. Default: a random one, which the report shows.")
    private @Nullable Long seed;

    @Option(
            names = "--nodes",
            paramLabel = "<n>",
            defaultValue = "3",
            description = "3 or 5. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--engine",
            paramLabel = "<name>",
            defaultValue = "jraft",
            description = "jraft, atomix or course. Default: ${DEFAULT-VALUE}.")
    private String engine = "jraft";

    @Option(
            names = "--pause",
            paramLabel = "<ms>",
            description =
                    "Pause of each of the four writers after an append. Raise it if the clients"
                        + " leave no processor time to nodes that start. Default: 5, with --faults"
                        + " 2.")
    private Optional<Long> pauseMillis = Optional.empty();

    @Option(
            names = "--acl",
            paramLabel = "<dir>",
            defaultValue = "${env:PROGLOG_ACL:-ch05-security/acl}",
            description = "Directory of model.conf and policy.csv. Default: ${DEFAULT-VALUE}.")
    private Path accessList = Path.of("ch05-security/acl");

    @Option(names = "--json", description = "Print the report as JSON, not as Markdown.")
    private boolean asJson;

    @Option(
            names = "--keep",
            paramLabel = "<dir>",
            description =
                    "Directory for the history and the nodes' logs. By default they are only kept"
                            + " if a promise was broken.")
    private @Nullable Path keep;

    private final UnaryOperator<TortureSettings> change;

    private Main(UnaryOperator<TortureSettings> change) {
        this.change = change;
    }

    /// Runs the command line, and exits with its exit code.
    public static void main(String... arguments) {
        System.setProperty("logback.configurationFile", "proglog/torture/logback.xml");
        GRPC.setLevel(Level.OFF); // nodes are killed on purpose
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return commandLine(UnaryOperator.identity());
    }

    /// The same with a `change` to the settings.
    static CommandLine commandLine(UnaryOperator<TortureSettings> change) {
        return new CommandLine(new Main(change)).setExpandAtFiles(false);
    }

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        try (StatusLine progress = StatusLine.onStandardError(err)) {
            Capabilities capabilities = Capabilities.here();
            capabilities.requireEverything();
            capabilities.lacks().forEach(lack -> err.println("proglog torture: " + lack));
            TortureSettings settings = change.apply(settings());
            Path directory = directory();
            TortureReport report = TortureRun.of(settings, directory, capabilities, progress);
            progress.show("");
            print(report);
            cleanUp(directory, report);
            return report.passed() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } catch (IOException | IllegalStateException failure) {
            err.println("proglog torture: " + failure.getMessage());
            return CommandLine.ExitCode.SOFTWARE;
        } catch (IllegalArgumentException mistake) {
            throw new CommandLine.ParameterException(spec.commandLine(), mistake.getMessage());
        }
    }

    private TortureSettings settings() {
        Timing timing = faults == null ? Timing.thorough() : Timing.quick();
        return new TortureSettings(
                Optional.ofNullable(seed).orElseGet(() -> new Random().nextLong(1_000_000)),
                EnumSet.allOf(FaultKind.class),
                nodes,
                Optional.ofNullable(faults),
                Duration.ofMinutes(minutes),
                pauseMillis.map(Duration::ofMillis).map(timing::withPause).orElse(timing),
                TIMEOUT,
                NodeProgram.of(NODE),
                engine,
                accessList);
    }

    private Path directory() throws IOException {
        return keep == null
                ? Files.createTempDirectory("torture").toRealPath()
                : Files.createDirectories(keep).toRealPath();
    }

    private void print(TortureReport report) {
        PrintWriter out = spec.commandLine().getOut();
        if (asJson) {
            JsonMapper json =
                    JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
            out.println(json.writeValueAsString(report));
        } else {
            out.print(MarkdownReport.of(report));
        }
        out.flush();
    }

    private void cleanUp(Path directory, TortureReport report) throws IOException {
        if (keep == null && report.passed()) {
            NodeDisk.delete(directory);
        } else {
            spec.commandLine()
                    .getErr()
                    .println("proglog torture: history and logs are in " + directory);
        }
    }
}
