import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;

/// A test for the manual's programs with Kafka's client, which have none of their own.
/// `LastRelease` adds it to them.
@WithTestBroker(topics = "orders", partitions = 1)
class KafkaClientsTest {

    @Test
    void theConsumerGetsTheProducersOrder(TestBroker broker) throws Exception {
        String servers = broker.bootstrapServers();

        assertPrints("stored in partition 0 at offset 0", "Producer", servers, "ann", "pen");
        assertPrints("first: ann wants pen", "Consumer", servers, "first");
    }

    @Test
    void aSaleGetsItsInvoice(TestBroker broker, @TempDir Path folder) throws Exception {
        String servers = broker.bootstrapServers();
        Path file = Files.writeString(folder.resolve("settings"), "bootstrap.servers=" + servers);
        Map<String, Object> settings = Map.of("bootstrap.servers", servers);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, text, text)) {
            producer.send(new ProducerRecord<>("sales", "ink")).get();
        }

        assertPrints("committed 1", "Invoices", file.toString());
    }

    // Two of the programs never end by themselves.
    private static void assertPrints(String line, String... words) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
        CompletableFuture.delayedExecutor(1, MINUTES).execute(process::destroyForcibly);
        try (var output = process.inputReader()) {
            assertTrue(output.lines().anyMatch(line::equals), words[0] + " prints: " + line);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
