package proglog.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import proglog.CommitLogException;
import proglog.grpc.cli.StatusLine;

/// A command that runs a list of measurements and prints their figures as JSON. The commands
/// `storage`, `rpc` and `cluster` extend it. For one thread only.
@Command(
        sortOptions = false,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:the measurements finished",
            "2:the options are wrong, or nothing could be measured"
        })
public abstract class Bench implements Callable<Integer> {

    private final String name;
    private final int nodes;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private BenchOptions options = new BenchOptions();

    /// @param name in the report
    /// @param nodes how many nodes use the disk at once
    protected Bench(String name, int nodes) {
        this.name = name;
        this.nodes = nodes;
    }

    /// All measurements by name, in the order in which they are run.
    protected abstract Map<String, Supplier<Measurement>> measurements();

    /// The names that `--only` accepts although JMH measures them, each with the arguments for JMH.
    protected Map<String, String> leftToJmh() {
        return Map.of();
    }

    /// Runs the command, and ends the process.
    protected final void runAndExit(String[] args) {
        Logging.toStandardError();
        System.exit(commandLine().execute(args));
    }

    /// This command with its options, among them `--only` with the names of its measurements.
    public final CommandLine commandLine() {
        CommandLine command = new CommandLine(this).setExpandAtFiles(false);
        spec.addOption(
                OptionSpec.builder("--only")
                        .paramLabel("NAME")
                        .type(String[].class)
                        .splitRegex(",")
                        .description("Run only these measurements: ${COMPLETION-CANDIDATES}.")
                        .completionCandidates(measurements().keySet())
                        .build());
        return command;
    }

    @Override
    public final Integer call() throws InterruptedException {
        Scale scale = scale();
        PrintWriter err = spec.commandLine().getErr();
        try {
            BenchReport report =
                    options.from().isPresent()
                            ? BenchReport.parse(Files.readString(options.from().get()))
                            : measure(scale, StatusLine.orLines(err));
            if (options.json().isPresent()) {
                Files.writeString(options.json().get(), report.toJson() + System.lineSeparator());
            }
            if (options.results().isPresent()) {
                ResultsTable.write(report, options.results().get());
            }
            spec.commandLine().getOut().println(report.toJson());
            return 0;
        } catch (IOException | CommitLogException e) {
            err.println("nothing could be measured: " + e.getMessage());
            return 2;
        }
    }

    /// How much the options ask for.
    public final Scale scale() {
        return options.scale();
    }

    /// Runs the measurements that the options choose.
    public final BenchReport measure(Scale scale, StatusLine progress)
            throws IOException, InterruptedException {
        Map<String, Supplier<Measurement>> chosen = chosen();
        List<Figure> figures = new ArrayList<>();
        long bytes = chosen.isEmpty() ? 0 : nodes * scale.diskBytes();
        try (Scratch scratch = Scratch.create(options.directory(), bytes)) {
            MachineInfo machine = MachineInfo.here(options.directory());
            int number = 0;
            for (Map.Entry<String, Supplier<Measurement>> each : chosen.entrySet()) {
                progress.show("[%s/%s] %s".formatted(++number, chosen.size(), each.getKey()));
                figures.addAll(each.getValue().get().run(scratch, scale));
            }
            return BenchReport.of(name, scale, SourceCommit.current(), machine, figures);
        } finally {
            progress.close();
        }
    }

    private Map<String, Supplier<Measurement>> chosen() {
        Map<String, Supplier<Measurement>> chosen = new LinkedHashMap<>(measurements());
        String[] asked = spec.findOption("--only").getValue();
        if (asked != null) {
            List<String> only = new ArrayList<>(List.of(asked));
            leftToJmh()
                    .forEach((each, arguments) -> {
                        if (only.removeIf(each::equals)) {
                            spec.commandLine()
                                    .getErr()
                                    .println(
                                            each
                                                    + " is left out; JMH measures it: ./proglog"
                                                    + " bench jmh "
                                                    + arguments);
                        }
                    });
            options.requireKnown("--only", only, chosen.keySet());
            chosen.keySet().retainAll(only);
        }
        return chosen;
    }
}
