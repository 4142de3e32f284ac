package proglog.launcher;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A program to start: its command line, working directory and environment. Immutable.
///
/// Java has no `exec`, but `sh` has. So a shell script names a file in the property `proglog.plan`,
/// reads the plan from that file, and starts the program with `exec`: signals, including `kill -9`,
/// reach the program. Without that property the program is a child of this JVM.
///
/// @param variables added to the machine's environment; an empty value unsets a variable
public record Plan(List<String> command, Optional<Path> folder, Map<String, String> variables) {

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);
    private static final Charset NATIVE = Charset.forName(System.getProperty("sun.jnu.encoding"));

    static Plan of(List<String> command) {
        return new Plan(List.copyOf(command), Optional.empty(), Map.of());
    }

    /// The same plan, with more arguments.
    public Plan and(List<String> arguments) {
        List<String> all = new ArrayList<>(command);
        all.addAll(arguments);
        return new Plan(List.copyOf(all), folder, variables);
    }

    /// The same plan, in another working directory.
    public Plan in(Path other) {
        return new Plan(command, Optional.of(other), variables);
    }

    Plan with(String variable, String value) {
        Map<String, String> all = new LinkedHashMap<>(variables);
        all.put(variable, value);
        return new Plan(command, folder, all);
    }

    /// Leaves the program to the script's `exec`, or else runs it as a child. Returns the exit code
    /// for this JVM.
    ///
    /// @param userArgs the script's arguments, or their last ones
    public int finish(Machine machine, List<String> userArgs) {
        String planFile = System.getProperty("proglog.plan");
        if (planFile == null) {
            return run(machine);
        }
        try (OutputStream script = new FileOutputStream(planFile)) {
            script.write(forShell(userArgs).getBytes(NATIVE));
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Commands for `sh`. The user's arguments at the end stay the shell's own `"$@"`, so even
    /// bytes that are not valid text survive.
    String forShell(List<String> userArgs) {
        int kept = 0;
        while (kept < Math.min(userArgs.size(), command.size() - 1)
                && userArgs.get(userArgs.size() - 1 - kept)
                        .equals(command.get(command.size() - 1 - kept))) {
            kept++;
        }
        StringBuilder script = new StringBuilder();
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            script.append(
                    variable.getValue().isEmpty()
                            ? "unset " + variable.getKey() + "\n"
                            : "export "
                                    + variable.getKey()
                                    + "="
                                    + quoted(variable.getValue())
                                    + "\n");
        }
        if (folder.isPresent()) {
            script.append("cd -- ").append(quoted(folder.get().toString())).append('\n');
        }
        script.append("shift $(($# - ").append(kept).append("))\nexec");
        for (String word : command.subList(0, command.size() - kept)) {
            script.append(' ').append(quoted(word));
        }
        return script.append(" \"$@\"\n").toString();
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /// A builder of the program's process.
    ProcessBuilder builder(Machine machine) {
        ProcessBuilder builder = new ProcessBuilder(command);
        folder.ifPresent(path -> builder.directory(path.toFile()));
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.putAll(machine.variables());
        variables.forEach((name, value) ->
                environment.compute(name, (_, _) -> value.isEmpty() ? null : value));
        return builder;
    }

    /// Runs the program as a child with this JVM's standard streams, and returns its exit code.
    int run(Machine machine) {
        try {
            ProcessBuilder builder = builder(machine).inheritIO();
            if (machine.isWindows() && Path.of(command.getFirst()).endsWith("java")) {
                builder.command(command.getFirst(), "@" + argumentFile());
            }
            Process child = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(child, machine)));
            return child.waitFor();
        } catch (IOException e) {
            throw LaunchException.missingPrerequisite(
                    "cannot start " + command.getFirst() + ": " + e);
        } catch (InterruptedException _) {
            throw LaunchException.interrupted();
        }
    }

    // Windows gives Ctrl-C to the child, too, and there `destroy` would kill it before it has
    // closed its files.
    private static void stop(Process child, Machine machine) {
        if (!machine.isWindows()) {
            child.destroy();
        }
        try {
            if (!child.waitFor(STOP_TIMEOUT)) {
                child.destroyForcibly();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    // Windows passes one command line, which ProcessBuilder and java.exe quote by different rules,
    // and in which java.exe expands `*` again. An argument file passes each argument unchanged.
    // Argument files cannot be nested, so the flag files are copied into it.
    private Path argumentFile() throws IOException {
        StringBuilder text = new StringBuilder();
        int classPath = command.indexOf("-cp");
        for (int i = 1; i < command.size(); i++) {
            String word = command.get(i);
            if (i < classPath && word.startsWith("@")) {
                text.append(Files.readString(Path.of(word.substring(1))));
            } else {
                String escaped = word.replace("\\", "\\\\").replace("\"", "\\\"");
                text.append('"').append(escaped.replace("\n", "\\n").replace("\r", "\\r"));
                text.append('"');
            }
            text.append('\n');
        }
        Path file =
                HeldFiles.tempPathBeside(Path.of(System.getProperty("java.io.tmpdir"), "proglog"));
        file.toFile().deleteOnExit();
        return Files.write(file, text.toString().getBytes(NATIVE), StandardOpenOption.CREATE_NEW);
    }
}
