package proglog.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import proglog.Background;
import proglog.FreePorts;
import proglog.security.TlsFiles;

/// Kafka's clients for Java on [TestAgents], with no setting but the address and TLS.
final class TestKafka {

    private final TestAgents agents;
    private final List<String> nodes;

    /// Gives `nodes`, which are not started yet, a port.
    TestKafka(TestAgents agents, List<String> nodes) {
        this.agents = agents;
        this.nodes = nodes;
        nodes.forEach(node ->
                agents.settings(node).put(Setting.KAFKA_PORT, String.valueOf(FreePorts.any())));
    }

    int port(String node) {
        return Integer.parseInt(
                Objects.requireNonNull(agents.settings(node).get(Setting.KAFKA_PORT)));
    }

    /// @param more names and values in turn
    Map<String, Object> settings(String user, Object... more) throws IOException {
        TlsFiles files = TlsFiles.in(agents.certificates(), user);
        Map<String, Object> all = new HashMap<>();
        all.put(
                "bootstrap.servers",
                nodes.stream().map(node -> "127.0.0.1:" + port(node)).toList());
        all.put("security.protocol", "SSL");
        all.put("ssl.truststore.type", "PEM");
        all.put("ssl.truststore.location", files.authority().toString());
        all.put("ssl.keystore.type", "PEM");
        all.put("ssl.keystore.certificate.chain", Files.readString(files.certificate()));
        all.put("ssl.keystore.key", Files.readString(files.key()));
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i].toString(), more[i + 1]);
        }
        return all;
    }

    /// The settings of a client that logs in with a password, and has no certificate.
    Map<String, Object> withPassword(String mechanism, String user, String password)
            throws IOException {
        String module =
                mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        Map<String, Object> all =
                settings(
                        "root",
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.mechanism",
                        mechanism,
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                                .formatted(module, user, password));
        all.keySet().removeIf(name -> name.startsWith("ssl.keystore"));
        return all;
    }

    Admin admin(String user) throws IOException {
        return Admin.create(settings(user));
    }

    KafkaProducer<String, String> producer(String user, Object... more) throws IOException {
        return new KafkaProducer<>(
                settings(user, more), new StringSerializer(), new StringSerializer());
    }

    /// A static member of `group` that sends no heartbeat within a test. If a heartbeat were fenced
    /// first, the client would forget its id, and its next commit would never reach the node.
    KafkaConsumer<String, String> staticMember(String group) throws IOException {
        return consumer(
                "root",
                "group.id",
                group,
                "group.instance.id",
                "pod-0",
                "enable.auto.commit",
                false,
                "heartbeat.interval.ms",
                200_000,
                "session.timeout.ms",
                600_000);
    }

    /// One that begins at the first record.
    KafkaConsumer<String, String> consumer(String user, Object... more) throws IOException {
        Map<String, Object> all = settings(user, more);
        all.putIfAbsent("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    RawKafka raw(String node, Optional<String> user) throws Exception {
        return new RawKafka(
                PemClient.context(agents.certificates(), user)
                        .getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), port(node)));
    }

    static NewTopic topic(String name, int partitions) {
        return new NewTopic(name, Optional.of(partitions), Optional.empty());
    }

    /// Polls until there are `count` records or more.
    static List<ConsumerRecord<String, String>> take(
            KafkaConsumer<String, String> consumer, int count) {
        List<ConsumerRecord<String, String>> taken = new ArrayList<>();
        Background.until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(taken::add);
            return taken.size() >= count;
        });
        return taken;
    }
}
