package proglog.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import proglog.FreePorts;
import proglog.HostPort;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.DevNode;
import proglog.agent.Setting;
import proglog.grpc.Parts;
import proglog.kafka.KafkaConfig;
import proglog.security.Security;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;
import proglog.storage.UnsyncedDirectory;
import proglog.topics.Topics;

/// A node without an admin port and without gossip, which would need flags for the JVM. Only this
/// class and [KafkaClasses] name the node's classes, which Java 21 cannot load. Not thread-safe.
final class EmbeddedNode {

    private static final List<Setting> SETTINGS =
            List.of(
                    Setting.MAX_LOG_COPIES,
                    Setting.RETAIN_BYTES,
                    Setting.RETAIN_AGE,
                    Setting.SEGMENT_BYTES,
                    Setting.ACL_MODEL_FILE,
                    Setting.ACL_POLICY_FILE,
                    Setting.KAFKA_PORT,
                    Setting.KAFKA_PLAINTEXT,
                    Setting.KAFKA_AUTO_CREATE);

    private final Parts parts;
    private final ScratchDirectory folder;
    private final AgentConfig config;
    private final Security security;
    private final Topics topics;
    private Optional<String> kafka = Optional.empty(); // the open Kafka port's address

    private EmbeddedNode(ScratchDirectory folder, AgentConfig config, Parts parts)
            throws IOException {
        this.parts = parts;
        this.folder = folder;
        this.config = config;
        this.security =
                parts.add(
                        Security.open(
                                config.server(), config.access().model(), config.access().policy()),
                        Security::close);
        this.topics = DevNode.startEmbedded(config, security, parts);
    }

    static EmbeddedNode start(ScratchDirectory folder, Map<String, String> own) throws IOException {
        Map<Setting, String> settings = settings(folder);
        own.forEach((key, value) -> settings.put(setting(key), value));
        settings.merge(
                Setting.KAFKA_PORT,
                String.valueOf(FreePorts.any()),
                (chosen, free) -> chosen.equals("0") ? free : chosen);
        AgentConfig config = AgentConfig.of(Configuration.withoutFile(settings, Map.of()));
        Parts parts = new Parts();
        try {
            parts.add(UnsyncedDirectory.open(folder.path()), UnsyncedDirectory::close);
            makeCertificates(folder.certificates());
            EmbeddedNode node = new EmbeddedNode(folder, config, parts);
            if (own.containsKey(Setting.KAFKA_PORT.key())) {
                var unused = node.kafkaAddress();
            }
            return node;
        } catch (IOException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    String target() {
        return "proglog:///" + config.node().self().rpcAddress();
    }

    /// Opens the Kafka port if it is not open yet, and returns its address.
    String kafkaAddress() throws IOException {
        if (kafka.isEmpty()) {
            KafkaConfig port = config.kafka().orElseThrow();
            var address = KafkaClasses.start(port, topics, security, folder.path(), parts);
            kafka = Optional.of(HostPort.of(address).toString());
        }
        return kafka.get();
    }

    /// The properties that Kafka's Java client needs to reach the Kafka port.
    Map<String, Object> kafkaProperties() throws IOException {
        Map<String, Object> all = new HashMap<>();
        all.put("bootstrap.servers", kafkaAddress());
        if (!config.kafka().orElseThrow().isPlaintext()) {
            TlsFiles root = TlsFiles.in(folder.certificates(), "root");
            all.put("security.protocol", "SSL");
            all.put("ssl.truststore.type", "PEM");
            all.put("ssl.truststore.certificates", Files.readString(root.authority()));
            all.put("ssl.keystore.type", "PEM");
            all.put("ssl.keystore.certificate.chain", Files.readString(root.certificate()));
            all.put("ssl.keystore.key", Files.readString(root.key()));
        }
        return all;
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

    private static Map<Setting, String> settings(ScratchDirectory folder) throws IOException {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.NODE_NAME, "test");
        settings.put(Setting.BOOTSTRAP, "true");
        settings.put(Setting.DATA_DIR, folder.path().resolve("data").toString());
        List<Integer> free = FreePorts.row(2);
        settings.put(Setting.RPC_PORT, String.valueOf(free.getFirst()));
        settings.put(Setting.RAFT_PORT, String.valueOf(free.getLast()));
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
            throw new IOException("cannot create the certificates: " + said);
        }
    }

    void close() {
        parts.close();
    }
}
