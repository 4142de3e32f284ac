package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the checkout's Maven, for `proglog` and for `learn`. Immutable.
///
/// @param out where the user is told of waits and downloads
public record Maven(Machine machine, Path root, PrintStream out) {

    static final String CLEAR_LINE = "\r\033[K";

    private static final int ERRORS_SHOWN = 5;

    /// The module that Maven has begun to build.
    public record Progress(String module, int number, int total) {

        // [INFO] Building Proglog 3: bytes that survive 0.1.0-SNAPSHOT          [3/4]
        private static final Pattern LINE =
                Pattern.compile("\\[INFO] Building (.+) \\S+ +\\[(\\d+)/(\\d+)]");

        @Override
        public String toString() {
            return "%s of %s: %s".formatted(number, total, module);
        }
    }

    /// Maven in the checkout's directory, once the [Prerequisites] are met and Maven is downloaded.
    Plan plan() {
        new Prerequisites(machine, root).require(out);
        return Plan.of(List.of(new MavenHome(machine, root).program(out).toString()))
                .in(root)
                .with("JAVA_HOME", machine.javaHome().toString());
    }

    /// Builds `modules` and what they need, without running tests.
    ///
    /// @param options more options for Maven
    /// @see #run
    public void build(
            List<String> modules,
            List<String> options,
            String failure,
            Path log,
            Consumer<Progress> progress) {
        List<String> arguments = new ArrayList<>(List.of("-DskipTests", "-Dfresh.skip"));
        arguments.addAll(options);
        arguments.addAll(List.of("-pl", String.join(",", modules), "-am", "package"));
        try (Turn _ = Turn.toBuild(root, out)) {
            new Checkout(root).markFreshModules();
            run(arguments, failure, log, progress);
        }
    }

    /// Takes the build lock, runs Maven, and waits for it to exit.
    ///
    /// @param failure the start of the error message if Maven fails
    /// @param log gets all that Maven prints
    /// @throws LaunchException with Maven's first errors, and what to do about them
    public void run(List<String> arguments, String failure, Path log, Consumer<Progress> progress) {
        try (Turn _ = Turn.toBuild(root, out)) {
            Plan plan = plan().and(List.of("-B")).and(arguments);
            if (!arguments.contains("package") && machine.variable("MAVEN_OPTS").isEmpty()) {
                plan = plan.with("MAVEN_OPTS", "-XX:TieredStopAtLevel=1"); // it runs for seconds
            }
            Process maven = plan.builder(machine).redirectErrorStream(true).start();
            maven.getOutputStream().close();
            List<String> errors = follow(maven, log, progress);
            if (maven.waitFor() != 0) {
                List<String> lines = new ArrayList<>();
                lines.add("%s; everything Maven said is in %s".formatted(failure, log));
                lines.addAll(errors.subList(0, Math.min(ERRORS_SHOWN, errors.size())));
                Advice.on(String.join("\n", errors), machine).ifPresent(lines::add);
                throw LaunchException.notBuilt(String.join(System.lineSeparator(), lines));
            }
        } catch (IOException e) {
            throw LaunchException.notBuilt("cannot run Maven: " + e);
        } catch (InterruptedException _) {
            throw LaunchException.interrupted();
        }
    }

    // Returns Maven's errors.
    private static List<String> follow(Process maven, Path log, Consumer<Progress> progress)
            throws IOException {
        List<String> errors = new ArrayList<>();
        try (BufferedReader output = maven.inputReader();
                Writer logWriter = Files.newBufferedWriter(log, UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                logWriter.write(line + "\n");
                logWriter.flush();
                Matcher module = Progress.LINE.matcher(line);
                if (module.matches()) {
                    progress.accept(
                            new Progress(
                                    module.group(1),
                                    Integer.parseInt(module.group(2)),
                                    Integer.parseInt(module.group(3))));
                } else if (line.startsWith("[ERROR]") || line.startsWith("[FATAL]")) {
                    errors.add(line);
                }
            }
        }
        return errors;
    }
}
