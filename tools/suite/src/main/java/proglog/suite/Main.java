package proglog.suite;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// `./proglog test`. Exit codes: 0 all passed, 1 something failed, 2 it was asked for what there is
/// not, or no test of it ran.
final class Main {

    private Main() {}

    static void main(String[] args) throws IOException, InterruptedException {
        System.exit(run(args));
    }

    private static int run(String[] args) throws IOException, InterruptedException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        if (Arrays.asList(args).contains("--help")) {
            out.print(Options.USAGE);
            return 0;
        }
        Path root = Path.of(System.getenv("PROGLOG_HOME"));
        Options options;
        List<TestClass> tests;
        try {
            options = Options.parse(args);
            tests = options.choose(Module.all(root));
        } catch (IllegalArgumentException e) {
            System.err.println("proglog test: " + e.getMessage() + "; ./proglog test --help");
            return 2;
        }
        Path file = root.resolve("target/test-times.tsv");
        boolean isTerminal = System.getenv().getOrDefault("PROGLOG_TERMINALS", "").contains("1");
        Reporter reporter = new Reporter(out, isTerminal, tests);
        for (Stage stage : Stage.of(tests, options.jobs())) {
            // A slow test may instrument its JVM, as Lincheck does.
            Function<Module, Host> hosts =
                    options.withSlow() ? Host::alone : Host.among(stage.modules());
            new Suite(options, new Backlog(stage.tests(), Times.read(file), hosts), reporter)
                    .run(stage.jobs());
        }
        Times times = new Times(reporter.results());
        times.write(file);
        if (options.withTimes()) {
            out.print(times.tables());
        }
        if (!reporter.sum()) {
            return 1;
        }
        Optional<String> missing = options.missing(reporter.results());
        missing.ifPresent(line -> System.err.println("proglog test: " + line));
        return missing.isPresent() ? 2 : 0;
    }
}
