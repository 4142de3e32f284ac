package proglog.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import proglog.CommitLogException;
import proglog.bench.BenchOptions;
import proglog.bench.Logging;
import proglog.bench.ResultsTable;
import proglog.bench.Scale;
import proglog.bench.compare.events.Profiler;
import proglog.bench.compare.others.OtherSystems;
import proglog.grpc.cli.StatusLine;

/// Measures three nodes of ours against three of Kafka, and prints a report as JSON.
@Command(
        name = "proglog bench compare",
        sortOptions = false,
        description = {
            "Compares three Proglog nodes ('ours') with three nodes of Kafka. The systems take"
                    + " turns with the same workloads, in one run, on this machine and one disk.",
            "",
            "Each system runs as three processes on loopback with three replicas, and an append"
                + " counts when a majority has it. One client of the system's own library uses one"
                + " log or partition. All systems use mutual TLS. With --plain only Proglog does,"
                + " which favours the other systems.",
            "",
            "Kafka runs twice: with its defaults, and configured to fsync before it"
                    + " acknowledges, as Proglog always does. The report says what each system"
                    + " syncs and, if strace is on PATH, how often.",
            "",
            "ours-kafka is three more Proglog nodes, which Kafka's client uses in the same way as"
                + " kafka-sync. The systems ours-kafka, kafka-sync and kafka also run the workloads"
                + " of keyed JSON events: defaults-1, defaults-12, zstd-1, lz4-12, steady and"
                + " transactions.",
            "",
            "Before anything is measured, each system runs the workloads until its rate is steady:"
                + " neither of its last two rounds is more than a tenth faster than its best round"
                + " before. The report says if --warm-up ended that early, and if other programs"
                + " used more than a tenth of the machine's CPU time.",
            "",
            "Maven downloads Kafka into target/compare. A system that is not available is"
                    + " skipped, and the report says why.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  proglog bench compare --quick",
            "  proglog bench compare --only latency --systems kafka-sync",
            "  proglog bench compare --quick --only lz4-12 --systems ours-kafka,kafka --markdown",
            "  proglog bench compare --quick --only transactions --systems"
                    + " ours-kafka,kafka-sync,kafka",
            "  proglog bench compare --json tools/benchmarks/results-compare.json --results"
                    + " docs/explanations/performance.md",
            "",
            "Exit code: 0; 1 when a figure is clearly worse than that of --checkout;"
                    + " 2 when the options are wrong or nothing could be measured."
        })
public final class CompareBench implements Callable<Integer> {

    private static final int KILLS = 10;
    private static final int PROFILE_SECONDS = 3;
    private static final int TURN = 2; // a client that fills its buffer first needs some time

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private BenchOptions options = new BenchOptions();

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Run only these workloads: ${COMPLETION-CANDIDATES} (default: all but"
                            + " after-batches).",
            completionCandidates = Loads.class)
    private List<String> only = List.of();

    @Option(
            names = "--systems",
            paramLabel = "NAME",
            split = ",",
            description = "Compare Proglog only with these systems: ${COMPLETION-CANDIDATES}.",
            completionCandidates = Systems.class)
    private List<String> systems = List.of();

    @Option(names = "--plain", description = "Run the other systems without TLS.")
    private boolean isPlain;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description =
                    "The limit of each cluster's warm-up, which kafka and kafka-sync share. Below"
                        + " 60 there is no rate of the first minute (default: 18 with --quick, else"
                        + " 120).")
    private Optional<Integer> warmUp = Optional.empty();

    @Option(
            names = "--kills",
            paramLabel = "N",
            description = "How often each leader is killed (default: 1 with --quick, else 10).")
    private Optional<Integer> kills = Optional.empty();

    @Option(
            names = "--checkout",
            paramLabel = "DIR",
            description = "Also compare with the nodes of this built checkout of Proglog.")
    private Optional<Path> checkout = Optional.empty();

    @Option(names = "--markdown", description = "Print the tables as Markdown instead of JSON.")
    private boolean isMarkdown;

    @Option(
            names = "--summary",
            paramLabel = "FILE",
            description = "Put a table of the headline figures into this file, as in README.md.")
    private Optional<Path> summary = Optional.empty();

    @Option(
            names = "--hold",
            paramLabel = "SECONDS",
            description =
                    "After each workload, keep each system under it for this long, and print the"
                            + " process ids of its nodes (default: 3 with --profiler, else 0).")
    private Optional<Integer> hold = Optional.empty();

    @Option(
            names = "--profiler",
            paramLabel = "FILE",
            description = "Profile the nodes with this libasyncProfiler.so during --hold.")
    private Optional<Path> profiler = Optional.empty();

    @Option(
            names = "--profiles",
            paramLabel = "DIR",
            description = "Where --profiler writes collapsed stacks (default: target/profiles).")
    private Path profiles = Path.of("target", "profiles");

    /// Runs the command.
    public static void main(String[] args) {
        Logging.toStandardError();
        System.exit(new CommandLine(new CompareBench()).setExpandAtFiles(false).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        options.requireKnown("--only", only, ComparedLoad.all().keySet());
        options.requireKnown("--systems", systems, OtherSystems.NAMES);
        CommandLine command = spec.commandLine();
        if (profiler.isPresent() && !Files.isRegularFile(profiler.get())) {
            throw new ParameterException(
                    command, "--profiler is %s, must be a file".formatted(profiler.get()));
        }
        requireNotNegative("--warm-up", warmUp);
        requireNotNegative("--hold", hold);
        try {
            CompareReport report =
                    options.from().isPresent()
                            ? CompareReport.parse(Files.readString(options.from().get()))
                            : measure(StatusLine.orLines(command.getErr()));
            if (options.json().isPresent()) {
                Files.writeString(options.json().get(), report.toJson() + System.lineSeparator());
            }
            if (options.results().isPresent()) {
                write(report, CompareTable.page(report), options.results().get());
            }
            if (summary.isPresent()) {
                write(report, SummaryTable.markdown(report), summary.get());
            }
            command.getOut().println(isMarkdown ? CompareTable.markdown(report) : report.toJson());
            if (!isMarkdown) { // the tables have them
                report.notices().forEach(command.getErr()::println);
            }
            List<String> regressions =
                    checkout.isPresent() ? Regressions.in(report.comparisons()) : List.of();
            regressions.forEach(command.getErr()::println);
            return regressions.isEmpty() ? 0 : 1;
        } catch (IOException | CommitLogException e) {
            command.getErr().println("nothing could be measured: " + e.getMessage());
            return 2;
        }
    }

    private void requireNotNegative(String option, Optional<Integer> seconds) {
        if (seconds.isPresent() && seconds.get() < 0) {
            throw new ParameterException(
                    spec.commandLine(),
                    "%s is %s, must be 0 or more".formatted(option, seconds.get()));
        }
    }

    CompareReport measure(StatusLine progress) throws IOException, InterruptedException {
        Scale scale = options.scale().withTurnsTimes(TURN);
        List<String> usual = new ArrayList<>(ComparedLoad.all().keySet());
        usual.remove(ComparedLoad.AFTER_BATCHES);
        return new CompareRun(
                        options.directory(),
                        options.hasRounds() ? scale.withoutTimeBudget() : scale,
                        only.isEmpty() ? usual : only,
                        systems.isEmpty() ? OtherSystems.NAMES : systems,
                        isPlain,
                        warmUp.map(Duration::ofSeconds).orElse(options.scale().warmUp()),
                        Math.max(
                                1,
                                kills.orElse(options.scale().name().equals("quick") ? 1 : KILLS)),
                        checkout,
                        hold(),
                        options.json(),
                        spec.commandLine().getErr(),
                        progress)
                .run();
    }

    private Optional<Hold> hold() {
        return hold.or(() -> profiler.map(_ -> PROFILE_SECONDS))
                .filter(seconds -> seconds > 0)
                .map(seconds ->
                        new Hold(
                                Duration.ofSeconds(seconds),
                                profiler.map(library -> new Profiler(library, profiles)),
                                spec.commandLine().getErr()));
    }

    private static void write(CompareReport report, String table, Path file) throws IOException {
        Files.writeString(
                file, ResultsTable.replace(Files.readString(file), report.benchmark(), table));
    }

    /// The loads' names, for the help.
    static final class Loads extends ArrayList<String> {
        Loads() {
            super(ComparedLoad.all().keySet());
        }
    }

    /// The other systems' names, for the help.
    static final class Systems extends ArrayList<String> {
        Systems() {
            super(OtherSystems.NAMES);
        }
    }
}
