package proglog.test;

import io.grpc.BindableService;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.cli.FreePorts;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedLogConfig;
import proglog.consensus.jraft.JRaftConsensus;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.loadbalance.ClusterService;
import proglog.named.NamedLogs;
import proglog.observability.Telemetry;
import proglog.security.Action;
import proglog.security.CertsCommand;
import proglog.security.Security;

/// A node with the port for clients alone. Its gossip would need flags for the JVM. No other class
/// here names the node's classes, which Java 21 cannot load. For one thread only.
record EmbeddedNode(Parts parts, String target) {

    private static final Duration START = Duration.ofSeconds(60);
    private static final List<Setting> SETTINGS =
            List.of(
                    Setting.MAX_LOG_COPIES,
                    Setting.RETAIN_BYTES,
                    Setting.RETAIN_AGE,
                    Setting.SEGMENT_BYTES,
                    Setting.ACL_MODEL_FILE,
                    Setting.ACL_POLICY_FILE);

    static EmbeddedNode start(ScratchFolder folder, Map<String, String> own) throws IOException {
        Map<Setting, String> settings = settings(folder);
        own.forEach((key, value) -> settings.put(setting(key), value));
        AgentConfig config = AgentConfig.of(Configuration.withoutFile(settings, Map.of()));
        makeCertificates(folder.certificates());
        Parts parts = new Parts();
        try {
            start(config, parts);
            return new EmbeddedNode(parts, "proglog:///" + config.node().self().rpcAddress());
        } catch (IOException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    private static void start(AgentConfig config, Parts parts) throws IOException {
        ConsensusConfig raft = config.node().consensus();
        Security security =
                parts.add(
                        Security.open(
                                config.server(), config.access().model(), config.access().policy()),
                        Security::close);
        PeerNetwork network =
                parts.add(PeerNetwork.open(security.tls(), "test"), PeerNetwork::close);
        NamedLogs logs = new NamedLogs();
        ReplicatedLog log =
                parts.add(
                        ReplicatedLog.join(
                                logs.around(JRaftConsensus.engine(raft, network)),
                                network,
                                ReplicatedLogConfig.of(raft.self(), raft.directory())),
                        ReplicatedLog::close);
        BindableService named =
                parts.add(logs, NamedLogs::close)
                        .start(
                                log,
                                network,
                                raft,
                                config.maxLogCopies(),
                                security.rules(),
                                Telemetry.off(),
                                NamedLogs.Backups.NONE);
        Map<String, List<Action>> actions = new HashMap<>(ClusterService.actions());
        actions.putAll(NamedLogs.actions());
        parts.add(
                security.guard(LogServer.builder(), actions, NamedLogs::object)
                        .serve(new LogService(log.forClients(log), log::nodes))
                        .serve(new ClusterService(log))
                        .serve(named)
                        .start(config.rpcBind()),
                LogServer::close);
        var unused = log.consensus().awaitLeader(START);
    }

    private static Setting setting(String key) {
        return SETTINGS.stream()
                .filter(setting -> setting.key().equals(key))
                .findAny()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "a node for tests has no setting '%s', only %s"
                                        .formatted(
                                                key,
                                                SETTINGS.stream().map(Setting::key).toList())));
    }

    private static Map<Setting, String> settings(ScratchFolder folder) throws IOException {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.NODE_NAME, "test");
        settings.put(Setting.BOOTSTRAP, "true");
        settings.put(Setting.DATA_DIR, folder.path().resolve("data").toString());
        List<Integer> free = FreePorts.row(2);
        settings.put(Setting.RPC_PORT, String.valueOf(free.getFirst()));
        settings.put(Setting.RAFT_PORT, String.valueOf(free.getLast())); // its name in Raft
        settings.put(Setting.ACL_MODEL_FILE, supplied("model.conf", folder.path()));
        settings.put(Setting.ACL_POLICY_FILE, supplied("policy.csv", folder.path()));
        for (Setting setting : Setting.values()) {
            if (setting.fallback().startsWith("certs/")) {
                settings.put(setting, folder.path().resolve(setting.fallback()).toString());
            }
        }
        return settings;
    }

    private static String supplied(String name, Path folder) throws IOException {
        try (InputStream content =
                Objects.requireNonNull(EmbeddedNode.class.getResourceAsStream(name))) {
            Files.copy(content, folder.resolve(name));
            return folder.resolve(name).toString();
        }
    }

    private static void makeCertificates(Path folder) throws IOException {
        StringWriter said = new StringWriter();
        PrintWriter writer = new PrintWriter(said, true);
        if (CertsCommand.commandLine()
                        .setOut(writer)
                        .setErr(writer)
                        .execute("--dir", folder.toString())
                != 0) {
            throw new IOException("no certificates were made: " + said);
        }
    }

    void close() {
        parts.close();
    }
}
