package proglog.cli.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import proglog.Deadline;

/// Stops, kills and pauses a process. Not thread-safe.
public final class ProcessControl implements AutoCloseable {

    private static final Path SETSID = Path.of("/usr/bin/setsid");
    private static final Duration POLL_PERIOD = Duration.ofMillis(20);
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
        return process.isAlive() && !isZombie();
    }

    // Java takes a process that has exited for alive until its parent reaps it, which the first
    // process of a container may never do. Its files and ports are free once its last thread has
    // ended.
    private boolean isZombie() {
        try {
            List<String> status =
                    Files.readAllLines(
                            Path.of("/proc/" + pid() + "/status"), StandardCharsets.ISO_8859_1);
            return status.contains("State:\tZ (zombie)")
                    && status.contains("Threads:\t1")
                    && !isChild();
        } catch (IOException _) { // it is gone, or this is not Linux
            return false;
        }
    }

    // This JVM reaps its children at once.
    private boolean isChild() {
        return process.parent().filter(ProcessHandle.current()::equals).isPresent();
    }

    /// Waits until the process has ended, for `timeout` at most. Returns whether it has.
    public boolean awaitExit(Duration timeout) throws InterruptedException {
        try {
            exit(timeout).get();
            return true;
        } catch (ExecutionException _) {
            return false;
        }
    }

    // Completes when the process has ended, or fails after `timeout`.
    private CompletableFuture<ProcessHandle> exit(Duration timeout) {
        CompletableFuture<ProcessHandle> exit = process.onExit();
        if (!isChild()) {
            Thread.ofVirtual()
                    .name("exit-watch")
                    .start(() -> {
                        if (Deadline.after(timeout).poll(POLL_PERIOD, () -> !isAlive())) {
                            exit.complete(process);
                        }
                    });
        }
        return exit.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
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
            exit(KILL_TIMEOUT).join();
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
