package proglog.kafkasuites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.slf4j.LoggerFactory;
import proglog.kafkasuites.standin.Stage;

/// A JVM that runs Kafka's tests, one at a time, because they share static fields.
///
/// Each line of its input names a test method. It reports a line for each [Result], and then
/// [#DONE]. It halts at the end of its input, and so cannot outlive the process that started it.
public final class Worker {

    static final String REPORT = "report: ";
    static final String DONE = "done";

    private final Launcher launcher = LauncherFactory.create();
    private final PrintStream reports = System.out;
    private final Path logs;

    private Worker(Path logs) {
        this.logs = logs;
    }

    /// The arguments are the directory for logs, and the directory of the supplied ACL.
    public static void main(String[] arguments) {
        try {
            BlockingQueue<String> orders = listen(System.in);
            System.setIn(InputStream.nullInputStream());
            Worker worker = new Worker(Path.of(arguments[0]));
            Stage.prepare(Path.of(arguments[1]));
            while (true) {
                worker.run(TestMethod.parse(orders.take()));
            }
        } catch (IOException | InterruptedException | RuntimeException | Error failure) {
            LoggerFactory.getLogger(Worker.class).error("the worker gives up", failure);
        } finally {
            Runtime.getRuntime().halt(1); // the threads of a test would keep the JVM alive
        }
    }

    private static BlockingQueue<String> listen(InputStream input) {
        BlockingQueue<String> orders = new LinkedBlockingQueue<>();
        Thread.ofPlatform()
                .name("orders")
                .start(() -> {
                    try {
                        new BufferedReader(new InputStreamReader(input, UTF_8))
                                .lines()
                                .forEach(orders::add);
                    } finally {
                        Runtime.getRuntime().halt(0);
                    }
                });
        return orders;
    }

    private void run(TestMethod method) throws IOException {
        Stage.limitToOneNode(method.isOnOneNode());
        try (PrintStream _ = logTo(logs.resolve(method.name() + ".log"))) {
            launcher.execute(
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectUniqueId(method.uniqueId()))
                            .build(),
                    new ResultListener(
                            method.name(), result -> reports.println(REPORT + result.line())));
        }
        reports.println(REPORT + DONE);
    }

    // The server log does not go through System.out, which the tests of Kafka's tools read.
    private static PrintStream logTo(Path file) throws IOException {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var appender = (FileAppender<ILoggingEvent>) root.getAppender("method");
        appender.stop();
        appender.setFile(file.toString());
        appender.start();
        var log = new PrintStream(new FileOutputStream(file.toFile(), true), true, UTF_8);
        System.setOut(log);
        System.setErr(log);
        return log;
    }
}
