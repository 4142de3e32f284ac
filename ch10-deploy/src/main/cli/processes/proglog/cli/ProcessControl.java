package proglog.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Stops, kills and pauses a process. Not thread-safe.
public final class ProcessControl implements AutoCloseable {

    private static final Path SETSID = Path.of("/usr/bin/setsid");
    private static final Duration KILL_TIMEOUT = Duration.ofMinutes(1);

    private final ProcessHandle process;
    private final Thread exitHook;

    private ProcessControl(ProcessHandle process) {
        this.process = process;
        this.exitHook = Thread.ofPlatform().unstarted(process::destroyForcibly);
    }

    /// `command` in a session of its own, where the system has `setsid`. Ctrl-C does not reach it
    /// there, and it has its own share of the processors (sched(7), "autogroup").
    public static List<String> inOwnSession(List<String> command) {
        return Files.isExecutable(SETSID)
                ? Stream.concat(Stream.of(SETSID.toString()), command.stream()).toList()
                : command;
    }

    /// Controls `process`, which outlives this JVM.
    static ProcessControl of(ProcessHandle process) {
        return new ProcessControl(process);
    }

    /// Controls `process`, which is killed when this JVM exits.
    public static ProcessControl ofChild(Process process) {
        ProcessControl control = new ProcessControl(process.toHandle());
        Runtime.getRuntime().addShutdownHook(control.exitHook);
        return control;
    }

    /// The process id.
    public long pid() {
        return process.pid();
    }

    /// Whether the process is running.
    public boolean isAlive() {
        return process.isAlive();
    }

    /// Waits until the process has ended, for `timeout` at most. Returns whether it has.
    public boolean awaitExit(Duration timeout) throws InterruptedException {
        try {
            process.onExit().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Sends SIGTERM, and does not wait.
    public void terminate() {
        process.destroy();
    }

    /// Sends SIGTERM, and SIGKILL after `timeout`. Returns whether the process ended in time.
    public boolean stop(Duration timeout) throws InterruptedException {
        terminate();
        boolean isStopped = awaitExit(timeout);
        kill();
        return isStopped;
    }

    /// Sends SIGKILL, and waits until the process has ended.
    public void kill() {
        process.destroyForcibly();
        try {
            process.onExit().orTimeout(KILL_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException timeout) {
            throw new IllegalStateException(
                    "process %s could not be killed".formatted(pid()), timeout);
        }
        try {
            Runtime.getRuntime().removeShutdownHook(exitHook);
        } catch (IllegalStateException _) {
            // this JVM is exiting, and the hook runs
        }
    }

    /// Sends the signal `name`, such as `STOP`.
    public void signal(String name) throws IOException {
        Process kill =
                new ProcessBuilder(List.of("kill", "-" + name, String.valueOf(pid())))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        if (kill.onExit().join().exitValue() != 0) {
            throw new IOException("cannot send %s to process %s".formatted(name, pid()));
        }
    }

    @Override
    public void close() {
        kill();
    }
}
