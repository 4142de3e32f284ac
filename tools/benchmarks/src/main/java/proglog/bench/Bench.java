package proglog.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import proglog.CommitLogException;
import proglog.grpc.StatusLine;

/// Runs a list of measurements with the options of the command line. For one thread only.
final class Bench {

    private final String name;
    private final Map<String, Supplier<Measurement>> all;
    private final BenchOptions options;
    private final List<String> only;
    private final int nodes;

    /// @param only names of the measurements to run; all if empty
    Bench(
            String name,
            Map<String, Supplier<Measurement>> all,
            BenchOptions options,
            List<String> only) {
        this(name, all, options, only, 1);
    }

    private Bench(
            String name,
            Map<String, Supplier<Measurement>> all,
            BenchOptions options,
            List<String> only,
            int nodes) {
        this.name = name;
        this.all = all;
        this.options = options;
        this.only = only;
        this.nodes = nodes;
    }

    /// The same for measurements that use the disk for this number of nodes.
    Bench onNodes(int nodes) {
        return new Bench(name, all, options, only, nodes);
    }

    /// Runs the measurements, prints the report, and returns the exit code.
    int run(CommandLine command) throws InterruptedException {
        Scale scale = scale();
        requireKnown(command);
        PrintWriter err = command.getErr();
        try {
            BenchReport report =
                    options.from().isPresent()
                            ? BenchReport.parse(Files.readString(options.from().get()))
                            : measure(scale, StatusLine.onStandardError(err));
            if (options.json().isPresent()) {
                Files.writeString(options.json().get(), report.toJson() + System.lineSeparator());
            }
            if (options.results().isPresent()) {
                ResultsTable.write(report, options.results().get());
            }
            command.getOut().println(report.toJson());
            return options.check() && !report.pass() ? 1 : 0;
        } catch (IOException | CommitLogException e) {
            err.println("nothing could be measured: " + e.getMessage());
            return 2;
        }
    }

    Scale scale() {
        return options.scale();
    }

    private void requireKnown(CommandLine command) {
        for (String each : only) {
            if (!all.containsKey(each)) {
                throw new ParameterException(
                        command,
                        "--only is %s, must be one of %s"
                                .formatted(each, String.join(", ", all.keySet())));
            }
        }
    }

    BenchReport measure(Scale scale, StatusLine progress) throws IOException, InterruptedException {
        List<Figure> figures = new ArrayList<>();
        try (Scratch scratch = Scratch.create(options.directory(), nodes * scale.diskBytes())) {
            MachineInfo machine = MachineInfo.here(options.directory());
            List<String> chosen =
                    all.keySet().stream()
                            .filter(each -> only.isEmpty() || only.contains(each))
                            .toList();
            int number = 0;
            for (Map.Entry<String, Supplier<Measurement>> each : all.entrySet()) {
                if (chosen.contains(each.getKey())) {
                    progress.show("[%s/%s] %s".formatted(++number, chosen.size(), each.getKey()));
                    figures.addAll(each.getValue().get().run(scratch, scale));
                }
            }
            return BenchReport.of(name, scale, SourceCommit.current(), machine, figures);
        } finally {
            progress.close();
        }
    }
}
