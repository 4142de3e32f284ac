package proglog.launcher;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// `proglog`, of a checkout or of a distribution.
///
/// The started program decides the exit code. Before that: 2 wrong usage, 3 a prerequisite is
/// missing, 4 the build failed.
public final class Main {

    private Main() {}

    /// Runs the command, and exits with its status.
    ///
    /// @param args what `proglog help` lists
    public static void main(String[] args) {
        int exitCode = run(Machine.here(), List.of(args));
        if (exitCode != 0) { // `exit` loads Java's logging, for 10 ms
            System.exit(exitCode);
        }
    }

    static int run(Machine machine, List<String> userArgs) {
        try {
            Optional<Plan> plan = plan(machine, userArgs.isEmpty() ? List.of("help") : userArgs);
            return plan.isPresent() ? plan.get().finish(machine, userArgs) : 0;
        } catch (LaunchException failure) {
            machine.err().println("proglog: " + failure.getMessage());
            return failure.exitCode();
        } catch (UncheckedIOException failure) {
            machine.err().println("proglog: " + HeldFiles.explain(failure));
            return 4;
        }
    }

    /// The program to start for the arguments `words`; empty if the launcher has done all the work
    /// itself.
    static Optional<Plan> plan(Machine machine, List<String> words) {
        Path root = Path.of(machine.variable("PROGLOG_HOME").orElseThrow());
        return root.resolve("pom.xml").toFile().exists()
                ? new Commands(machine, new Checkout(root)).plan(words)
                : new Distribution(machine, root).plan(words);
    }
}
