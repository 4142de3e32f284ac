package proglog.course.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.course.layers.Layers;

/// The process of a [ServingNode], as the shell sees it. One thread asks it; any may kill it.
final class NodeProcess {

    private static final Duration PATIENCE = Duration.ofSeconds(60); // for a busy machine

    private final String name;
    private final Process process;
    private final PrintWriter requests;
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private volatile boolean hasEnded;

    private NodeProcess(String name, Process process) {
        this.name = name;
        this.process = process;
        this.requests = new PrintWriter(process.outputWriter(UTF_8), true);
    }

    /// Its first [#response] comes when it serves clients.
    static NodeProcess start(String main, String name, Path folder) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.matches("-(agentlib|javaagent).*")) // a debugger's
                .forEach(command::add);
        command.addAll(Layers.flags());
        // The engine would warn of each call to a node that was killed on purpose.
        command.add("-Dmylog.logging=" + System.getProperty("mylog.logging", "OFF"));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", main));
        command.addAll(List.of("node", name, folder.toString()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        var node = new NodeProcess(name, builder.start());
        Thread.ofPlatform().daemon().name("output-" + name).start(node::listen);
        return node;
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(ServingNode.DONE) || line.startsWith(ServingNode.FAILED)) {
                    responses.add(line);
                } else {
                    IO.println("`%s` %s".formatted(name, line));
                }
            }
        } catch (IOException _) {
            // killing a process closes its streams
        }
        hasEnded = true;
        responses.add(ServingNode.FAILED + "`%s` is down".formatted(name));
    }

    String name() {
        return name;
    }

    long pid() {
        return process.pid();
    }

    boolean isUp() {
        return !hasEnded && process.isAlive();
    }

    /// Throws a [LogUnavailableException] if the request fails.
    String ask(String request) {
        if (!isUp()) {
            throw new LogUnavailableException("`%s` is down".formatted(name));
        }
        requests.println(request);
        return response();
    }

    String response() {
        try {
            String line = responses.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (line == null) {
                kill(); // its late response would be taken for the next
                throw new LogUnavailableException("`%s` hangs, and is killed".formatted(name));
            }
            if (line.startsWith(ServingNode.FAILED)) {
                throw new LogUnavailableException(line.substring(ServingNode.FAILED.length()));
            }
            return line.substring(ServingNode.DONE.length());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted", e);
        }
    }

    /// As `kill -9` does.
    void kill() {
        var _ = Deadline.after(PATIENCE).await(process.destroyForcibly().onExit());
    }
}
