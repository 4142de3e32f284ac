package proglog.launcher;

import java.io.File;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The environment of a command: its operating system, variables and output streams. Immutable.
///
/// @param system the property `os.name`
/// @param variables the user's environment, and what the script has added to it
public record Machine(
        String system, Map<String, String> variables, PrintStream out, PrintStream err) {

    // The scripts rename these for the launcher's JVM: a debugger or an agent that they name is
    // meant for the user's program.
    private static final List<String> JAVA_OPTIONS =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final String HIDDEN = "PROGLOG_HIDDEN_";

    /// The machine of this process.
    public static Machine here() {
        Map<String, String> variables =
                File.separatorChar == '\\'
                        ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER)
                        : new HashMap<>();
        variables.putAll(System.getenv());
        for (String name : JAVA_OPTIONS) {
            String value = variables.remove(HIDDEN + name);
            if (value != null && !value.isEmpty()) {
                variables.put(name, value);
            }
        }
        return new Machine(System.getProperty("os.name"), variables, System.out, System.err);
    }

    /// The value of a variable; empty if it is unset or the empty string.
    Optional<String> variable(String name) {
        String value = variables.get(name);
        return value == null || value.isEmpty() ? Optional.empty() : Optional.of(value);
    }

    boolean isWindows() {
        return system.startsWith("Windows");
    }

    boolean isLinux() {
        return system.equals("Linux");
    }

    /// Whether standard output (1) or error (2) is a terminal. Only the shell script can tell.
    boolean isTerminal(int output) {
        return variable("PROGLOG_TERMINALS").orElse("").contains(String.valueOf(output));
    }

    Path home() {
        String ofJava = System.getProperty("user.home");
        return Path.of(isWindows() ? ofJava : variable("HOME").orElse(ofJava));
    }

    Path javaHome() {
        return Path.of(variable("JAVA_HOME").orElse(System.getProperty("java.home")));
    }

    /// Proglog's per-user directory: below the directory in the variable `xdg`, or else below
    /// `fallback` in the home directory. On Windows it is below `LOCALAPPDATA`.
    Path userFolder(String xdg, String fallback) {
        String base = variable(isWindows() ? "LOCALAPPDATA" : xdg).orElse("");
        return (base.isEmpty() ? home().resolve(fallback) : Path.of(base)).resolve("proglog");
    }

    /// Whether `PATH` has `program`.
    boolean has(String program) {
        for (String folder : variable("PATH").orElse("").split(File.pathSeparator, -1)) {
            for (String suffix : isWindows() ? List.of(".exe", ".cmd") : List.of("")) {
                if (new File(folder, program + suffix).canExecute()) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Whether the system's C library is glibc, judging by its files.
    boolean hasGlibc() {
        return isLinux() && !Files.exists(Path.of("/etc/alpine-release"));
    }
}
