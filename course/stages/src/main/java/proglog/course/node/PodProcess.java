package proglog.course.node;

import io.opentelemetry.exporter.prometheus.PrometheusHttpServer;
import io.opentelemetry.sdk.common.export.MemoryMode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.EngineKind;
import proglog.course.Engines;
import proglog.course.GossipNode;
import proglog.course.NodeConfig;
import proglog.course.ReadersRaft;
import proglog.course.observability.LocalTelemetry;

/// The process in a container: it reads the environment, and runs the reader's parts.
public record PodProcess(
        ProbedNode.Starter nodes,
        BiFunction<String, Census, Census.Step> founding,
        Round<Set<String>> forget,
        Dns.GossipStarter gossip,
        Round<Map<String, String>> admit) {

    /// The system property that moves the ports outside a container. It is no variable, because
    /// Kubernetes sets `MYLOG_PORT` for a service of that name.
    static final String FIRST_PORT = "proglog.course.pod.port";

    static final int USUAL_PORT = 8400;

    private static final int RPC = Integer.getInteger(FIRST_PORT, USUAL_PORT);
    private static final int GOSSIP = RPC + 1;
    private static final int RAFT = RPC + 2;
    private static final int ADMIN = RPC + 3;
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration PERIOD = Duration.ofMillis(250);

    /// One round of reconciliation, with what has been `seen` of the other nodes.
    public interface Round<T> {
        void run(Consensus<?> raft, T seen) throws InterruptedException;
    }

    private interface Action {
        void run() throws InterruptedException;
    }

    /// Runs until the process is told to stop. A failed start ends it with the exit code 1.
    public void run() {
        // Java and gRPC would each keep a pod's former address for 30 s.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        System.setProperty("networkaddress.cache.ttl", "1");
        try {
            serve(setting("NAME", System.getenv().getOrDefault("HOSTNAME", "localhost")));
        } catch (IOException | InterruptedException | RuntimeException failure) {
            System.err.print("the node cannot start: ");
            failure.printStackTrace(System.err);
        }
        System.exit(1);
    }

    private static String setting(String name, String otherwise) {
        String value = System.getenv().getOrDefault("MYLOG_" + name, "").strip();
        return value.isEmpty() ? System.getProperty("MYLOG_" + name, otherwise) : value;
    }

    private static String host(String name) {
        return setting("DOMAIN", "").isEmpty() ? name : name + "." + setting("DOMAIN", "");
    }

    private static InetSocketAddress listen(int port) {
        return new InetSocketAddress(setting("BIND", "0.0.0.0"), port);
    }

    private static Optional<InetSocketAddress> find(String name) {
        return Optional.of(new InetSocketAddress(host(name), GOSSIP))
                .filter(address -> !address.isUnresolved());
    }

    private void serve(String name) throws IOException, InterruptedException {
        List<String> peers = List.of(setting("PEERS", name).split("\\s*,\\s*"));
        boolean isAlone = peers.equals(List.of(name));
        Path data = Path.of(setting("DATA", "/var/lib/mylog"));
        Path certs = Path.of(setting("CERTS", "/etc/mylog/certs"));
        EngineKind kind = EngineKind.of(setting("ENGINE", "course"));
        if (!Files.isReadable(certs.resolve("peer-key.pem"))) {
            throw new IOException(
                    "no readable certificates in %s; see MYLOG_CERTS".formatted(certs));
        }
        Admin admin = new Admin(name, peer -> host(peer) + ":" + ADMIN);
        var page =
                PrometheusHttpServer.builder()
                        .setHost(listen(ADMIN).getHostString())
                        .setPort(ADMIN)
                        .setExecutor(Executors.newVirtualThreadPerTaskExecutor())
                        .setMemoryMode(MemoryMode.IMMUTABLE_DATA) // which that executor needs
                        .setDefaultHandler(admin);
        String acl = setting("ACL", "root produce consume");
        var pod = new PodConfig(listen(RPC), certs, acl, LocalTelemetry.start(page));

        // A file notes the step before Raft starts, so that a restart takes the same one.
        if (!Files.exists(data.resolve("FOUND")) && !Files.exists(data.resolve("JOIN"))) {
            Census.Step step = isAlone ? Census.Step.FOUND : awaitStep(name, peers, admin);
            Files.createFile(Files.createDirectories(data).resolve(step.name()));
        }
        var self = new ClusterNode(name, host(name) + ":" + RAFT, host(name) + ":" + RPC);
        NodeConfig.Engine engine =
                Fault.planted(
                        setting("FAULT", ""),
                        (config, machine) ->
                                Engines.start(kind, config, certs, machine, listen(RAFT)));
        boolean isFounder = Files.exists(data.resolve("FOUND"));
        ProbedNode node =
                nodes.start(
                        new NodeConfig(
                                self,
                                data,
                                isFounder,
                                GOSSIP,
                                List.of(),
                                GRACE,
                                ReadersParts.traced(engine, pod.telemetry())),
                        pod);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(name, node), "close"));
        admin.node = node;
        if (!isAlone) {
            reconcile(self, peers, node.raft(), admin);
        }
        System.out.println(name + " runs " + (kind == EngineKind.COURSE ? ReadersRaft.NAME : kind));
        System.out.println(name + " has the admin port " + ADMIN);
        System.out.println(name + " serves clients at " + self.rpcAddress());
        System.err.println("Raft has stopped: " + node.failure().join());
        Thread.currentThread().join(); // the liveness probe asks for the restart
    }

    private Census.Step awaitStep(String name, List<String> peers, Admin admin)
            throws InterruptedException {
        admin.isEmpty = true;
        for (Census last = null; ; Thread.sleep(PERIOD)) {
            Census census = admin.census(peers);
            Census.Step step = founding.apply(name, census);
            if (!census.equals(last)) {
                System.out.printf("%s has an empty disk; %s: %s%n", name, census, step);
            }
            if (step != Census.Step.WAIT) {
                admin.isEmpty = false;
                return step;
            }
            last = census;
        }
    }

    private void reconcile(ClusterNode self, List<String> peers, Consensus<?> raft, Admin admin)
            throws IOException {
        String tag = self.raftAddress() + " " + self.rpcAddress();
        GossipNode members =
                gossip.start(self.name(), listen(GOSSIP), peers, tag, PodProcess::find);
        repeat("admit", () -> admit.run(raft, members.members()));
        repeat(
                "forget",
                () -> {
                    if (raft.leadership().isSelf()) {
                        List<String> voters = raft.nodes().stream().map(ClusterNode::name).toList();
                        forget.run(raft, admin.census(voters).empty());
                    }
                });
    }

    private static void repeat(String name, Action round) {
        Thread.ofPlatform()
                .name(name)
                .start(() -> {
                    try {
                        while (true) {
                            round.run();
                            Thread.sleep(PERIOD);
                        }
                    } catch (InterruptedException _) {
                        // The process ends.
                    }
                });
    }

    private static void stop(String name, ProbedNode node) {
        try {
            node.close();
            System.out.println(name + " has drained");
        } catch (IOException failure) {
            failure.printStackTrace(System.err);
        }
    }
}
