package proglog.agent;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.FreePorts;
import proglog.ProducerSequence;
import proglog.consensus.TestCertificates;
import proglog.grpc.RemoteLog;
import proglog.loadbalance.Proglog;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// Agents in one process, on the loopback address, with certificates and the supplied access list.
/// For one thread only.
final class TestAgents implements AutoCloseable {

    private static final Path ACL = Path.of("../broker/topics/acl");

    private final Path folder;
    private final TestCertificates certificates;
    private final Map<String, Map<Setting, String>> known = new TreeMap<>();
    private final Map<String, Agent> running = new TreeMap<>();
    private final Map<String, Duration> clockErrors = new ConcurrentHashMap<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private long sequence;

    private TestAgents(Path folder, TestCertificates certificates) {
        this.folder = folder;
        this.certificates = certificates;
    }

    /// Creates certificates in `folder`; starts no node.
    static TestAgents in(Path folder) {
        return new TestAgents(folder, TestCertificates.make(folder.resolve("certs")));
    }

    /// The settings of the node with this name. The first node bootstraps the cluster, the others
    /// join it.
    Map<Setting, String> settings(String name) {
        return known.computeIfAbsent(name, this::place);
    }

    private Map<Setting, String> place(String name) {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.NODE_NAME, name);
        settings.put(Setting.DATA_DIR, folder.resolve("node-" + name).toString());
        for (Setting port :
                new Setting[] {Setting.RPC_PORT, Setting.RAFT_PORT, Setting.GOSSIP_PORT}) {
            settings.put(port, Integer.toString(FreePorts.any()));
        }
        settings.put(Setting.ADMIN_PORT, "0");
        // So that a test sees a node's state whatever its ACL is. LocalUsersTest has the default.
        settings.put(Setting.ADMIN_TRUST_LOCAL, "true");
        settings.put(Setting.ELECTION_TIMEOUT, "500ms");
        settings.put(Setting.ACL_MODEL_FILE, ACL.resolve("model.conf").toString());
        settings.put(Setting.ACL_POLICY_FILE, ACL.resolve("policy.csv").toString());
        certificate(settings, "SERVER", "server");
        certificate(settings, "PEER", "peer");
        Optional<Map<Setting, String>> first = known.values().stream().findFirst();
        if (first.isPresent()) {
            settings.put(
                    Setting.START_JOIN_ADDRS, "127.0.0.1:" + first.get().get(Setting.GOSSIP_PORT));
        } else {
            settings.put(Setting.BOOTSTRAP, "true");
        }
        return settings;
    }

    private void certificate(Map<Setting, String> settings, String whose, String file) {
        Path pem = certificates.folder();
        settings.put(
                Setting.valueOf(whose + "_TLS_CERT_FILE"), pem.resolve(file + ".pem").toString());
        settings.put(
                Setting.valueOf(whose + "_TLS_KEY_FILE"),
                pem.resolve(file + "-key.pem").toString());
        settings.put(Setting.valueOf(whose + "_TLS_CA_FILE"), pem.resolve("ca.pem").toString());
    }

    AgentConfig config(String name) throws IOException {
        return AgentConfig.of(Configuration.read(settings(name), Map.of()));
    }

    /// Starts or restarts a node, and waits until it knows a leader.
    Agent start(String name) throws IOException {
        Agent agent = launch(name);
        Background.until(() -> agent.log().consensus().leadership().leader().isPresent());
        return agent;
    }

    /// Starts or restarts a node, without waiting for a leader.
    Agent launch(String name) throws IOException {
        Agent agent =
                Agent.start(
                        config(name),
                        List.of(),
                        () -> Instant.now().plus(clockErrors.getOrDefault(name, Duration.ZERO)));
        running.put(name, agent);
        return agent;
    }

    /// Sets by how much the clock of a node is ahead, or behind if `error` is negative.
    void setClock(String name, Duration error) {
        clockErrors.put(name, error);
    }

    /// Starts three nodes, and waits until all are ready.
    void startThree() throws IOException {
        for (String name : new String[] {"a", "b", "c"}) {
            start(name);
        }
        Background.until(() -> running.keySet().stream().allMatch(this::isReady));
    }

    /// Whether the node tells its supervisor that another one may be stopped.
    boolean isReady(String name) {
        return admin(name, "/health/ready").statusCode() == 200;
    }

    /// What the admin port of a node answers.
    HttpResponse<String> admin(String name, String path) {
        URI uri = URI.create("http://127.0.0.1:" + agent(name).adminAddress().getPort() + path);
        return client.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .join();
    }

    Agent agent(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    /// The leader; waits until there is one.
    Agent leader() {
        Background.until(() -> running.values().stream().anyMatch(TestAgents::leads));
        return running.values().stream()
                .filter(TestAgents::leads)
                .findAny()
                .orElseGet(this::leader);
    }

    /// Appends `text` on `agent` with a producer sequence, so that it survives a change of leader.
    /// Returns the offset.
    long append(Agent agent, String text) {
        ProducerSequence next = new ProducerSequence(1_000, ++sequence);
        Batch batch = new Batch(List.of(Bytes.utf8(text)), next);
        return agent.log().append(batch, Deadline.after(Duration.ofSeconds(60))).first();
    }

    /// Waits until all running nodes show the records below `next`.
    void awaitAll(long next) {
        for (Agent agent : running.values()) {
            Background.until(() -> agent.log().offsets().next() >= next);
        }
    }

    static boolean leads(Agent agent) {
        return agent.log().consensus().leadership().isSelf();
    }

    void stop(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(Agent::close);
    }

    /// Removes an agent that the test has closed itself.
    void forget(Agent agent) {
        running.values().remove(agent);
    }

    /// The Raft log of the partition `id` on `node`.
    Path replicaLog(String node, long id) {
        return folder.resolve(
                "node-%s/logs/%s/log".formatted(node, HexFormat.of().toHexDigits(id)));
    }

    Path certificates() {
        return certificates.folder();
    }

    /// The credentials of a client.
    ChannelCredentials credentials(String name) throws IOException {
        try (MutualTls tls = MutualTls.open(TlsFiles.in(certificates.folder(), name))) {
            return tls.client();
        }
    }

    /// A client of the running nodes, with the certificate `name`. The caller closes it.
    Proglog connect(String name) throws IOException {
        return Proglog.connect(
                running.values().stream()
                        .map(agent -> "127.0.0.1:" + agent.rpcAddress().getPort())
                        .collect(Collectors.joining(",", "proglog:///", "")),
                credentials(name));
    }

    /// Calls `work` with a client of `agent` that is called root.
    <T> T withClient(Agent agent, Function<CommitLog, T> work) throws IOException {
        ManagedChannel channel =
                Grpc.newChannelBuilder(
                                "127.0.0.1:" + agent.rpcAddress().getPort(), credentials("root"))
                        .build();
        try {
            return work.apply(new RemoteLog(channel));
        } finally {
            channel.shutdownNow();
            awaitEnd(channel);
        }
    }

    private static void awaitEnd(ManagedChannel channel) {
        try {
            channel.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException interrupt) {
            throw new AssertionError(interrupt);
        }
    }

    @Override
    public void close() {
        // The leader is closed last; otherwise each node would hand over to the next.
        running.values().stream().filter(agent -> !leads(agent)).forEach(Agent::close);
        running.values().forEach(Agent::close);
        client.close();
    }
}
