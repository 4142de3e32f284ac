package proglog.cli.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;

/// A process that takes the locks that a node takes, and then waits for its end.
final class LockingProcess {

    private LockingProcess() {}

    /// Starts one that locks the pid file of `node`, and waits for the lock.
    static Process withPidFile(LocalNode node, String... words) throws IOException {
        String ticket = new PidFile(node.pidFile()).issueTicket();
        return start(node, "-D%s=%s".formatted(PidFile.TICKET, ticket), words);
    }

    /// Starts one that has the log in `directory` open.
    static Process withLog(LocalNode node, Path directory, String... words) throws IOException {
        return start(node, "-Dlog=" + directory, words);
    }

    /// Starts one without a lock, as a node is at first.
    static Process withoutLock(LocalNode node, String... words) throws IOException {
        return start(node, "-Dnothing", words);
    }

    private static Process start(LocalNode node, String flag, String... words) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", flag));
        command.addAll(
                List.of("-cp", NodeLauncher.absolute(System.getProperty("java.class.path"))));
        command.add("-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider");
        command.add(LockingProcess.class.getName());
        command.addAll(List.of(words));
        Process process =
                new ProcessBuilder(command)
                        .directory(node.folder().toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        if (process.getInputStream().read() < 0) {
            throw new IOException("the process has ended");
        }
        return process;
    }

    public static void main(String[] words) throws IOException {
        try (Closeable _ = PidFile.lockOwn();
                Closeable _ = openLog(System.getProperty("log", ""))) {
            System.out.println();
            var _ = System.in.read(); // ends with the test's JVM at the latest
        }
    }

    private static Closeable openLog(String directory) throws IOException {
        if (directory.isEmpty()) {
            return () -> {};
        }
        return SegmentedLog.open(Path.of(directory), SegmentedLogConfig.defaults())::close;
    }
}
