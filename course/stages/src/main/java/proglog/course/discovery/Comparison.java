package proglog.course.discovery;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import proglog.course.GossipNode;
import proglog.course.Workspace;

/// What `./learn run 7f` shows: the reader's SWIM and Atomix meet the same faults at the same time.
/// The members a and b of each run in this process. Each c has a process of its own, so that it can
/// be stopped and killed.
///
/// @param main the class whose `main` calls [#run]
public record Comparison(Class<?> main, GossipNode.Factory own, GossipNode.Factory atomix) {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String ROW = "%-36s%-26s%s%n";

    /// Prints the table. The processes of c call it with arguments.
    public void run(String... arguments) throws IOException, InterruptedException {
        // Atomix would warn of each call to the member that is killed on purpose.
        System.getProperties().putIfAbsent("mylog.logging", "OFF");
        if (arguments.length == 4 && arguments[0].equals("member")) {
            serve(arguments[1].equals("own") ? own : atomix, arguments[2], arguments[3]);
            return;
        }
        try (Cluster left = new Cluster("own", own);
                Cluster right = new Cluster("atomix", atomix)) {
            List<Cluster> both = List.of(left, right);
            System.out.printf(ROW, "what a and b see when", "your SWIM", "Atomix");
            row("c joins", both, true, Cluster::launch);
            if (System.getProperty("os.name", "").startsWith("Windows")) {
                System.out.println(
                        "(Windows has no signal that pauses a process, so c never hangs)");
            } else {
                hangs(both);
            }
            row("c is killed", both, false, one -> one.c().destroyForcibly().waitFor());
            row("c returns", both, true, Cluster::launch);
            row("c leaves", both, false, one -> one.c().getOutputStream().close());
        }
    }

    private void hangs(List<Cluster> both) throws IOException, InterruptedException {
        row("c hangs for 2 s", both, false, Duration.ofSeconds(2), one -> one.signal("STOP"));
        row("c goes on; 3 s pass", both, false, Duration.ofSeconds(3), one -> one.signal("CONT"));
        row("c hangs", both, false, one -> one.signal("STOP"));
        row("c goes on", both, true, one -> one.signal("CONT"));
    }

    // Tells its port, and leaves when its input ends: also when the first process is gone.
    private static void serve(GossipNode.Factory factory, String port, String seed)
            throws IOException {
        var seeds = List.of(new InetSocketAddress(SocketChecks.HOST, Integer.parseInt(seed)));
        try (GossipNode c = factory.start("c", Integer.parseInt(port), seeds, "")) {
            System.out.println("\nport " + c.address().getPort());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void row(String fault, List<Cluster> both, boolean isListed, Fault action)
            throws IOException, InterruptedException {
        row(fault, both, isListed, PATIENCE, action);
    }

    private static void row(
            String fault, List<Cluster> both, boolean isListed, Duration patience, Fault action)
            throws IOException, InterruptedException {
        var cells = new ArrayList<CompletableFuture<String>>();
        for (Cluster cluster : both) {
            action.strike(cluster);
            cells.add(
                    CompletableFuture.supplyAsync(
                            () -> cluster.watch(isListed, patience), Thread::startVirtualThread));
        }
        System.out.printf(ROW, fault, cells.getFirst().join(), cells.getLast().join());
    }

    private interface Fault {
        void strike(Cluster cluster) throws IOException, InterruptedException;
    }

    private final class Cluster implements AutoCloseable {

        private final String kind;
        private final List<GossipNode> nodes = new ArrayList<>();
        private final List<Process> lives = new ArrayList<>();
        private String port = "0";

        Cluster(String kind, GossipNode.Factory factory) throws IOException {
            this.kind = kind;
            nodes.add(factory.start("a", 0, List.of(), ""));
            nodes.add(factory.start("b", 0, List.of(nodes.getFirst().address()), ""));
        }

        Process c() {
            return lives.getLast();
        }

        void launch() throws IOException {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
            command.removeIf(flag -> flag.startsWith("-agentlib")); // a debugger's port is taken
            String seed = String.valueOf(nodes.getFirst().address().getPort());
            command.addAll(List.of(main.getName(), "member", kind, port, seed));
            var builder =
                    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment()
                    .put(
                            "CLASSPATH",
                            Workspace.classPath(main).stream()
                                    .map(Path::toString)
                                    .collect(Collectors.joining(File.pathSeparator)));
            lives.add(builder.start());
            port =
                    c().inputReader()
                            .lines()
                            .filter(line -> line.matches("port \\d+"))
                            .findFirst()
                            .orElseThrow(
                                    () -> new IOException("c has not started; run ./learn check 7"))
                            .substring("port ".length());
        }

        void signal(String name) throws IOException, InterruptedException {
            new ProcessBuilder("sh", "-c", "kill -%s %s".formatted(name, c().pid()))
                    .start()
                    .waitFor();
        }

        String watch(boolean isListed, Duration patience) {
            long start = System.nanoTime();
            if (!SocketChecks.await(
                    patience,
                    () ->
                            nodes.stream()
                                    .allMatch(
                                            node -> node.members().containsKey("c") == isListed))) {
                return isListed ? "not listed" : "still listed";
            }
            return String.format(
                    Locale.ROOT,
                    "%s after %.1f s",
                    isListed ? "listed" : "dropped",
                    (System.nanoTime() - start) / 1e9);
        }

        @Override
        public void close() {
            lives.forEach(Process::destroyForcibly);
            nodes.forEach(GossipNode::close);
        }
    }
}
