package proglog.course.layers;

import io.grpc.BindableService;
import io.grpc.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import proglog.course.Log;

/// `./learn run 5`, `6` and `7`: the server of chapter 4, on the same log, inside its [Layers]. It
/// has those of earlier chapters that are finished, and those of its own that are begun.
///
/// The servers `a`, `b` and `c` each have ports and a log of their own.
public final class GrownServer {

    private static final String USAGE =
            """
            usage: ./learn run 5|6|7 [a|b|c] [stalled-disk] [certificates [line of the ACL ...]]
            The certificates are a directory with ca.pem, by its whole path: "$PWD/certs"
            """;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int SEGMENT_BYTES = 16 * 1024 * 1024;
    private static final int GOSSIP = 1; // ports, counted from that of gRPC
    private static final int ADMIN = 3;
    private static final int NEXT_SERVER = 10;

    private final int chapter;
    private final String name;
    private final boolean isStalled;

    private GrownServer(int chapter, String name, boolean isStalled) {
        this.chapter = chapter;
        this.name = name;
        this.isStalled = isStalled;
    }

    /// The same as [#run], with the chapter as the first argument.
    public static void main(String[] arguments) throws IOException {
        run(Integer.parseInt(arguments[0]), Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    /// Serves until the process ends.
    public static void run(int chapter, String[] arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean isStalled = words.remove("stalled-disk");
        String name =
                !words.isEmpty() && NAMES.contains(words.getFirst()) ? words.removeFirst() : "a";
        if (!words.isEmpty() && !Files.exists(Path.of(words.getFirst(), "ca.pem"))) {
            System.err.print(USAGE);
            System.exit(2);
        }
        Path certs = words.isEmpty() ? Layers.usualCerts() : Path.of(words.removeFirst());
        String acl = words.isEmpty() ? Layers.USUAL_ACL : String.join("\n", words);
        if (!new GrownServer(chapter, name, isStalled).start(certs, acl)) {
            System.exit(2);
        }
    }

    // An IDE does not say what is finished. There, all that is written counts.
    private boolean wants(Part part) {
        boolean isDone = part.isFinished() || System.getProperty(Part.FINISHED) == null;
        return part.chapter == chapter || (part.chapter < chapter && isDone);
    }

    // False if the reader has written nothing that could run.
    private boolean start(Path certs, String acl) throws IOException {
        int admin = port("PROGLOG_ADMIN_PORT", ADMIN, name);
        try (Layers layers = Layers.open(this::wants, certs, acl, admin)) {
            Optional<Log> files = openFiles();
            if (files.isPresent()) {
                try (Log log =
                        layers.around(isStalled ? new StalledLog(files.get()) : files.get())) {
                    serve(layers, log);
                }
                return true;
            }
            System.out.println("no log is served: that needs chapters 3 and 4");
            boolean hasGossip = join(layers);
            if (hasGossip) {
                layers.description().forEach(System.out::println);
                printMembers(layers);
            }
            return hasGossip;
        }
    }

    private Optional<Log> openFiles() throws IOException {
        if (wants(Part.GOSSIP) && !wants(Part.SERVICE)) {
            return Optional.empty(); // gossip needs no earlier chapter
        }
        Path folder = Path.of("data", name.equals("a") ? "grpc" : "grpc-" + name);
        return Part.FILES.make(
                Log.class,
                type ->
                        type.getMethod("open", Path.class, int.class)
                                .invoke(null, folder, SEGMENT_BYTES));
    }

    private void serve(Layers layers, Log log) throws IOException {
        BindableService service =
                Part.SERVICE
                        .make(
                                BindableService.class,
                                type -> type.getConstructor(Log.class).newInstance(log))
                        .orElseThrow(() -> new IOException("the project has no LogService"));
        Server server = layers.server(local(rpcPort())).addService(service).build().start();
        try {
            join(layers);
            layers.description().forEach(System.out::println);
            String how = layers.has(Part.TLS) ? " over TLS" : "";
            System.out.println("serving gRPC" + how + " on 127.0.0.1:" + server.getPort());
            printMembers(layers);
        } finally {
            server.shutdownNow();
        }
    }

    private boolean join(Layers layers) throws IOException {
        List<InetSocketAddress> seeds = List.of(local(gossipPort("a")));
        return layers.join(name, gossipPort(name), seeds, "127.0.0.1:" + rpcPort()).isPresent();
    }

    private static void printMembers(Layers layers) {
        Map<String, String> shown = Map.of();
        while (!Thread.currentThread().isInterrupted()) {
            Map<String, String> members = layers.members();
            if (!members.equals(shown)) {
                System.out.println("members: " + members);
                shown = members;
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    private int rpcPort() {
        return port("PROGLOG_PORT", 0, name);
    }

    private static int gossipPort(String server) {
        return port("PROGLOG_GOSSIP_PORT", GOSSIP, server);
    }

    private static int port(String variable, int offset, String server) {
        return setting(variable, setting("PROGLOG_PORT", 8400) + offset)
                + NEXT_SERVER * NAMES.indexOf(server);
    }

    private static int setting(String variable, int usual) {
        String value = System.getenv(variable);
        return value == null ? usual : Integer.parseInt(value);
    }

    private static InetSocketAddress local(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
    }
}
