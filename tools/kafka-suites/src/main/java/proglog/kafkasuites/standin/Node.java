package proglog.kafkasuites.standin;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import kafka.server.KafkaConfig;
import org.jspecify.annotations.Nullable;
import proglog.agent.Agent;
import proglog.agent.Configuration;
import proglog.agent.Setting;

/// A complete node, as `proglog serve` starts it, in the place of one broker. Thread-safe.
final class Node {

    static final String HOST = "127.0.0.1";

    private static final int HTTP_TIMEOUT_MILLIS = 30_000;

    private final KafkaConfig broker;
    private final Map<Setting, String> settings = new EnumMap<>(Setting.class);
    private volatile @Nullable Agent agent;

    /// @param seed the node that bootstraps the cluster, unless this one does
    Node(KafkaConfig broker, @Nullable Node seed, Path data, IntSupplier ports) {
        this.broker = broker;
        settings.put(Setting.NODE_NAME, "node-" + id()); // from which it takes its broker id
        settings.put(Setting.DATA_DIR, data.resolve("node-" + id()).toString());
        for (Setting port :
                new Setting[] {
                    Setting.RPC_PORT,
                    Setting.GOSSIP_PORT,
                    Setting.RAFT_PORT,
                    Setting.ADMIN_PORT,
                    Setting.KAFKA_PORT
                }) {
            settings.put(port, String.valueOf(ports.getAsInt()));
        }
        if (seed == null) {
            settings.put(Setting.BOOTSTRAP, "true");
        } else {
            settings.put(Setting.START_JOIN_ADDRS, HOST + ":" + seed.port(Setting.GOSSIP_PORT));
        }
        settings.put(Setting.ELECTION_TIMEOUT, "3s"); // a busy machine must not cause elections
        translate(broker);
    }

    // These are the settings of a broker for which a node has one of its own.
    private void translate(KafkaConfig broker) {
        settings.put(Setting.KAFKA_PLAINTEXT, String.valueOf(!hasAcl()));
        settings.put(
                Setting.KAFKA_AUTO_CREATE,
                String.valueOf(broker.autoCreateTopicsEnable() ? broker.numPartitions() : 0));
        settings.put(Setting.ZONE, Objects.requireNonNullElse(broker.getString("broker.rack"), ""));
    }

    KafkaConfig broker() {
        return broker;
    }

    int id() {
        return broker.nodeId();
    }

    boolean hasAcl() {
        return !broker.getString("authorizer.class.name").isEmpty();
    }

    int kafkaPort() {
        return port(Setting.KAFKA_PORT);
    }

    private int port(Setting port) {
        return Integer.parseInt(Objects.requireNonNull(settings.get(port)));
    }

    boolean isRunning() {
        return agent != null;
    }

    synchronized void start() throws IOException {
        if (agent == null) {
            agent = Agent.start(Configuration.withoutFile(settings, Map.of()));
        }
    }

    boolean isReady() throws IOException {
        URI uri = URI.create("http://%s:%s/health/ready".formatted(HOST, port(Setting.ADMIN_PORT)));
        var connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
        connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
        try {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } finally {
            connection.disconnect();
        }
    }

    synchronized void stop() {
        if (agent != null) {
            agent.close();
            agent = null;
        }
    }
}
