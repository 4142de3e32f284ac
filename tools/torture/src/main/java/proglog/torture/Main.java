package proglog.torture;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.grpc.cli.StatusLine;
import proglog.storage.PortableFiles;
import proglog.torture.transactions.OtherClient;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// `proglog torture`: tries to break a cluster's promises.
@Command(
        name = "proglog torture",
        mixinStandardHelpOptions = true,
        version = "faults: kills, pauses, partitions, disks, power, clocks, members",
        sortOptions = false,
        description = {
            "Runs a cluster of processes under load, injects faults, checks the cluster's"
                    + " guarantees, and prints a report. The command needs Linux. Network and disk"
                    + " faults also need root, and are skipped otherwise."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all guarantees held",
            "1:a guarantee was violated, or the run failed",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  sudo ./proglog torture --faults 40",
            "  sudo ./proglog torture --minutes 30 --nodes 5 --seed 7",
            "  sudo ./proglog torture --faults 12 --logs 1 --partitions 100 --pause 100",
            "  sudo ./proglog torture --faults 8 --logs 1 --idle-partitions 1000 --pause 100",
            "  sudo ./proglog torture --faults 4 --logs 1 --grow --pause 100",
            "  sudo ./proglog torture --faults 12 --logs 1 --transactions --pause 100",
            "  sudo ./proglog torture --minutes 5 --upgrade-from ../proglog-released",
            "  ./proglog torture --minutes 5 --engine atomix --keep torture-logs"
        })
public final class Main implements Callable<Integer> {

    // A strong reference: otherwise the logger is collected and loses its level.
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private TortureOptions options = new TortureOptions();

    @Option(names = "--json", description = "Print the report as JSON, not as Markdown.")
    private boolean asJson;

    @Option(
            names = "--keep",
            paramLabel = "<dir>",
            description =
                    "A new or empty directory for the history and the server logs. By default these"
                            + " files are kept only if a guarantee was violated.")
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
        try (StatusLine progress = StatusLine.orLines(err)) {
            Capabilities capabilities = Capabilities.here();
            TortureSettings asked = change.apply(options.settings());
            Optional<NodeProgram> baseline = options.baseline();
            if (asked.hasTransactions()) {
                capabilities = capabilities.lacking(OtherClient.lacks());
            }
            capabilities.requireEverything();
            capabilities.lacks().forEach(lack -> err.println("proglog torture: " + lack));
            Path directory = directory();
            TortureReport report = run(asked, directory, capabilities, progress);
            if (baseline.isPresent() && report.passed()) {
                TortureReport other =
                        run(
                                asked.with(asked.kinds(), asked.timing(), baseline.get()),
                                Files.createDirectories(directory.resolve("baseline")),
                                capabilities,
                                progress);
                err.println(
                        "proglog torture: of the baseline's report, only the recoveries count:");
                err.println(MarkdownReport.of(other).indent(4));
                report = report.comparedWith(other);
            }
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

    private static TortureReport run(
            TortureSettings asked, Path directory, Capabilities capabilities, StatusLine progress)
            throws IOException, InterruptedException {
        progress.show("archiving the nodes' classes");
        TortureSettings settings = ClassArchive.addTo(asked, directory);
        TortureReport report = TortureRun.of(settings, directory, capabilities, progress);
        progress.show("");
        return report;
    }

    private Path directory() throws IOException {
        if (keep == null) {
            return Files.createTempDirectory("torture").toRealPath();
        }
        // A run overwrites its files, and wipes the directories of its nodes.
        try (Stream<Path> files = Files.list(Files.createDirectories(keep))) {
            if (files.anyMatch(file -> !file.endsWith("lost+found"))) {
                throw new IllegalArgumentException(
                        "%s has other files; give --keep a new or empty directory".formatted(keep));
            }
        }
        return keep.toRealPath();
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
            PortableFiles.deleteTree(directory);
        } else {
            spec.commandLine()
                    .getErr()
                    .println("proglog torture: history and logs are in " + directory);
        }
    }
}
