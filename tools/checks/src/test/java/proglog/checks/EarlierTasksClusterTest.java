package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.learn.ReleasedStarters;

/// `./learn cluster` has today's features on the `mine` directories of every release.
@Tag("slow")
@Tag("cluster")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launchers are called as shell scripts")
final class EarlierTasksClusterTest {

    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path directory;

    @AfterEach
    void stop() throws IOException, InterruptedException {
        if (Files.exists(directory.resolve("cluster"))) {
            run("proglog", "down", "--delete");
        }
    }

    @Timeout(600)
    @ParameterizedTest(name = "release {0}")
    @MethodSource("proglog.learn.ReleasedStarters#releases")
    void servesATopicToAConsumerGroup(String release) throws Exception {
        ReleasedStarters.install(release, directory.resolve("reader"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PROGLOG_LEARN", directory.resolve("reader").toString());
        environment.put("PROGLOG_CLUSTER_DIR", directory.resolve("cluster").toString());
        environment.put("PROGLOG_ENGINE", "jraft"); // the course's Raft has no topics
        environment.put("PROGLOG_PORT", String.valueOf(FreePorts.firstOfARow()));

        run("learn", "cluster");
        run("proglog", "topic", "create", "orders");

        // The second consumer resumes at the offset that the first one has committed.
        for (String value : List.of("pencil", "paper")) {
            try (var producer =
                    new KafkaProducer<>(
                            settings(), new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", value)).get();
            }
            try (var consumer =
                    new KafkaConsumer<>(
                            settings(), new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                assertThat(consumer.poll(Duration.ofMinutes(1)))
                        .extracting(ConsumerRecord::value)
                        .containsExactly(value);
                consumer.commitSync();
            }
        }
    }

    private Properties settings() throws IOException {
        Properties settings = new Properties();
        try (Reader file =
                Files.newBufferedReader(directory.resolve("cluster/client.properties"))) {
            settings.load(file);
        }
        settings.setProperty("group.id", "billing");
        settings.setProperty("auto.offset.reset", "earliest");
        return settings;
    }

    private void run(String script, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(words));
        command.addFirst(Repository.enclosing().root().resolve(script).toString());
        Outcome outcome = Outcome.of(directory, environment, command);
        assertThat(outcome.exitCode()).as("%s%n%s", command, outcome.printed()).isZero();
    }
}
