package proglog.launcher;

import java.util.List;

/// Why a command cannot start, and what the user can do about it.
public final class LaunchException extends RuntimeException {

    private final int exitCode;

    private LaunchException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    static LaunchException wrongUsage(String message) {
        return new LaunchException(2, message);
    }

    /// `word` is missing, or is not among the `known` words of its `kind`.
    static LaunchException unknown(String kind, String word, List<String> known) {
        String problem =
                word.isEmpty() ? "which " + kind + "?" : "unknown " + kind + " '" + word + "'.";
        return wrongUsage(problem + " One of: " + String.join(" ", known));
    }

    /// The machine lacks a prerequisite.
    static LaunchException missingPrerequisite(String message) {
        return new LaunchException(3, message);
    }

    static LaunchException notBuilt(String message) {
        return new LaunchException(4, message);
    }

    /// A child process of the launcher has failed.
    static LaunchException failed(int exitCode, String message) {
        return new LaunchException(exitCode, message);
    }

    static LaunchException interrupted() {
        Thread.currentThread().interrupt();
        return new LaunchException(130, "interrupted");
    }

    int exitCode() {
        return exitCode;
    }
}
