package proglog.kafkasuites;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import proglog.kafkasuites.Result.Outcome;

/// A [Worker], as the process that starts it sees it. For one thread.
final class WorkerProcess implements AutoCloseable {

    private static final Duration TEST_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
    private static final String EXITED = "exited";

    // Some of Kafka's tests call fixed ports, and expect that nothing listens there.
    private static final List<String> IN_OWN_NETWORK =
            List.of(
                    "unshare",
                    "--map-root-user",
                    "--net",
                    "sh",
                    "-c",
                    "PATH=$PATH:/usr/sbin:/sbin && ip link set lo up && exec \"$@\"",
                    "sh");

    private final Process process;
    private final Path scratch;
    private final PrintWriter orders;
    private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
    private boolean isUsable = true;

    private WorkerProcess(Process process, Path scratch) {
        this.process = process;
        this.scratch = scratch;
        this.orders = new PrintWriter(process.outputWriter(), true);
    }

    /// The directory of the rewritten classes, which precede Kafka's jars on a worker's class path.
    static Path classes(Path output) {
        return output.resolve("classes");
    }

    static void requireNamespaces() throws IOException, InterruptedException {
        Process trial = inOwnNetwork("true").inheritIO().start();
        if (!trial.waitFor(COMMAND_TIMEOUT) || trial.exitValue() != 0) {
            trial.destroyForcibly();
            throw new IOException(
                    "cannot make a network namespace; the tests need Linux with unshare and ip,"
                            + " and either root or unprivileged user namespaces");
        }
    }

    static WorkerProcess start(Path output) throws IOException {
        Path scratch = Files.createTempDirectory(output, "worker");
        String classPath =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator));
        Process process =
                inOwnNetwork(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + Path.of("tools/launcher/test.flags").toAbsolutePath(),
                                "-XX:-UseZGC",
                                "-XX:+UseSerialGC",
                                "-Xms512m",
                                "-Xmx2g",
                                "-Dio.netty.leakDetection.level=disabled",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-Djava.io.tmpdir=" + scratch,
                                "-cp",
                                classes(output) + File.pathSeparator + classPath,
                                Worker.class.getName(),
                                output.resolve("logs").toString(),
                                Path.of("broker/topics/acl").toAbsolutePath().toString())
                        .directory(scratch.toFile())
                        .redirectError(Redirect.appendTo(output.resolve("workers.log").toFile()))
                        .start();
        WorkerProcess worker = new WorkerProcess(process, scratch);
        Thread.ofVirtual().name("reports").start(worker::readReports);
        return worker;
    }

    private static ProcessBuilder inOwnNetwork(String... command) {
        return new ProcessBuilder(
                Stream.concat(IN_OWN_NETWORK.stream(), Stream.of(command)).toList());
    }

    // The JVM itself may print to the same stream.
    private void readReports() {
        try (Stream<String> lines = process.inputReader().lines()) {
            lines.filter(line -> line.startsWith(Worker.REPORT))
                    .forEach(line -> reports.add(line.substring(Worker.REPORT.length())));
        } finally {
            reports.add(EXITED);
        }
    }

    /// False once a test was broken, because the JVM may be broken too.
    boolean isUsable() {
        return isUsable;
    }

    List<Result> run(TestMethod method) throws InterruptedException {
        orders.println(method.line());
        List<Result> results = new ArrayList<>();
        String report = reports.poll(TEST_TIMEOUT.toSeconds(), SECONDS);
        while (report != null && !report.equals(EXITED) && !report.equals(Worker.DONE)) {
            results.add(Result.parse(report));
            report = reports.poll(TEST_TIMEOUT.toSeconds(), SECONDS);
        }
        if (!Worker.DONE.equals(report)) {
            String why =
                    report == null
                            ? "it has not ended within %s s".formatted(TEST_TIMEOUT.toSeconds())
                            : "its JVM has exited; see workers.log";
            results.add(new Result(method.name(), Outcome.BROKEN, why));
        }
        isUsable = results.stream().noneMatch(result -> result.outcome() == Outcome.BROKEN);
        return results;
    }

    @Override
    public void close() throws IOException {
        orders.close();
        try {
            if (!process.waitFor(COMMAND_TIMEOUT)) {
                process.destroyForcibly().waitFor(COMMAND_TIMEOUT);
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        Utils.delete(scratch.toFile());
    }
}
