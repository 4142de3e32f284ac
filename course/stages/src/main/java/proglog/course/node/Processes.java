package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.course.Engines;
import proglog.course.WaitingThreads;
import proglog.course.Workspace;

/// Nodes in processes of their own, which end with this one however it ends. It signals only the
/// processes that it has started.
final class Processes implements Nodes, AutoCloseable {

    /// The longest wait for the nodes without any progress.
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_DUMPS = Duration.ofSeconds(10);
    private static final Duration DUMP_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int EXIT_SECONDS = 30;
    private static final int LINES_SHOWN = 12;
    private static final List<String> FLAGS =
            List.of(
                    "-XX:TieredStopAtLevel=1", // three JVMs start at once, so start cheaply
                    "-XX:+UseSerialGC",
                    "-XX:MetaspaceSize=128m",
                    "-Dio.netty.jfr.enabled=false",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow");

    private final NodeProgram program;
    private final Layout layout;
    private final Map<ClusterNode, Child> children = new ConcurrentHashMap<>();
    private boolean isClosed; // guarded by this

    /// @param outputFrom the size of the node's log file when it was started
    private record Child(Process process, AtomicBoolean isReady, long outputFrom) {}

    private Processes(NodeProgram program, Layout layout) {
        this.program = program;
        this.layout = layout;
    }

    /// Prepares the files, and starts no node yet.
    ///
    /// @param main a class whose `main` passes its arguments to [Launcher#run]
    static Processes open(Class<?> main, Layout layout) throws IOException {
        return open(main, main, layout);
    }

    /// The same for a `main` of the course, on the class path of the class `readers`.
    static Processes open(Class<?> main, Class<?> readers, Layout layout) throws IOException {
        return open(
                new NodeProgram(main.getName(), Workspace.classPath(readers), List.of()), layout);
    }

    /// The same for a program that is not on this process's class path.
    static Processes open(NodeProgram program, Layout layout) throws IOException {
        layout.requireFreePorts();
        Files.createDirectories(layout.folder());
        Engines.certificates(Layout.certs(layout.folder()));
        return new Processes(program, layout);
    }

    @Override
    public List<ClusterNode> all() {
        return layout.nodes();
    }

    @Override
    public void start(List<ClusterNode> nodes) throws IOException {
        for (ClusterNode node : nodes) {
            spawn(node);
        }
        Deadline deadline = Deadline.after(START_LIMIT);
        for (ClusterNode node : nodes) {
            Child child = child(node).orElseThrow(() -> new IOException("the cluster is stopped"));
            BooleanSupplier hasEnded = () -> child.isReady().get() || !child.process().isAlive();
            List<String> places = List.of();
            // A slow start is at another line in each dump.
            while (!deadline.atMost(BETWEEN_DUMPS).poll(POLL, hasEnded) && deadline.pause(POLL)) {
                List<String> before = places;
                places = places(node);
                if (!places.isEmpty() && places.equals(before)) {
                    throw new IOException("a node did not start\n" + String.join("\n", places));
                }
            }
            if (!child.isReady().get()) {
                throw failure(node, child, "did not start");
            }
        }
    }

    @Override
    public IOException stalled(String what) {
        List<String> lines = new ArrayList<>(List.of(what));
        all().parallelStream().map(this::places).forEachOrdered(lines::addAll);
        return Nodes.super.stalled(String.join("\n", lines));
    }

    // Where the threads of the node's process stand in the reader's code.
    private List<String> places(ClusterNode node) {
        Path file = layout.folder().resolve(node.name() + ".threads").toAbsolutePath();
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Optional<Process> process = process(node).filter(Process::isAlive);
        try {
            Files.deleteIfExists(file);
            if (process.isPresent()) {
                String pid = String.valueOf(process.get().pid());
                Process dump =
                        new ProcessBuilder(jcmd, pid, "Thread.dump_to_file", "'" + file + "'")
                                .start();
                Deadline.after(DUMP_LIMIT).poll(POLL, () -> !dump.isAlive());
                dump.destroyForcibly();
            }
            return WaitingThreads.inDump(Files.readString(file), "mylog.").sentences().stream()
                    .map(place -> "Node %s: %s".formatted(node.name(), place))
                    .toList();
        } catch (IOException _) {
            return List.of(); // the failure is still worth telling
        }
    }

    private synchronized void spawn(ClusterNode node) throws IOException {
        if (isClosed) {
            return;
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(program.flags());
        command.add(program.main());
        command.addAll(NodeProcess.arguments(layout, node));
        File output = layout.output(node).toFile();
        long outputFrom = output.length();
        var builder = new ProcessBuilder(command).redirectError(Redirect.appendTo(output));
        List<String> path = program.classPath().stream().map(Path::toString).toList();
        builder.environment().put("CLASSPATH", String.join(File.pathSeparator, path));
        Child child = new Child(builder.start(), new AtomicBoolean(), outputFrom);
        children.put(node, child);
        Thread.ofPlatform().daemon().name("ready-" + node.name()).start(() -> listen(child));
    }

    private static void listen(Child child) {
        try (BufferedReader said = child.process().inputReader(UTF_8)) {
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                child.isReady().compareAndSet(false, line.equals(NodeProcess.READY));
            }
        } catch (IOException _) {
            // The process was killed.
        }
    }

    private Optional<Child> child(ClusterNode node) {
        return Optional.ofNullable(children.get(node));
    }

    /// The process of `node`, unless it was killed from here.
    Optional<Process> process(ClusterNode node) {
        return child(node).map(Child::process);
    }

    @Override
    public synchronized void kill(List<ClusterNode> nodes) {
        List<Process> killed = nodes.stream().flatMap(node -> process(node).stream()).toList();
        nodes.forEach(children::remove);
        killed.forEach(Process::destroyForcibly);
        try {
            for (Process process : killed) {
                process.waitFor(EXIT_SECONDS, SECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // they have their signal, and end without us
        }
    }

    @Override
    public void requireRunning() throws IOException {
        for (var entry : children.entrySet()) {
            if (!entry.getValue().process().isAlive()) {
                throw failure(entry.getKey(), entry.getValue(), "has ended by itself");
            }
        }
    }

    private IOException failure(ClusterNode node, Child child, String what) throws IOException {
        byte[] all = Files.readAllBytes(layout.output(node));
        int from = (int) Math.min(child.outputFrom(), all.length);
        // Of a stack trace, the lines that a reader can act on.
        List<String> lines =
                new String(all, from, all.length - from, UTF_8)
                        .lines()
                        .filter(line ->
                                !line.matches(
                                        "\\s+(\\.\\.\\.|at (?!mylog\\.|proglog\\.raft\\.)).*"))
                        .toList();
        List<String> last = lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
        return new IOException(
                "node %s %s. The end of %s:\n%s"
                        .formatted(
                                node.name(), what, layout.output(node), String.join("\n", last)));
    }

    @Override
    public ManagedChannel connect(String address) {
        return Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
    }

    /// Kills all nodes. Any thread may call it.
    @Override
    public synchronized void close() {
        isClosed = true;
        kill(all());
    }
}
