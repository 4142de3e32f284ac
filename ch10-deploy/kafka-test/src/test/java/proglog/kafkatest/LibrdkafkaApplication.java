package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;

/// The [Application] on librdkafka, by Python's confluent-kafka. `PROGLOG_PYTHON` names a Python
/// that has it.
record LibrdkafkaApplication(String servers, String name) implements Application {

    private static final String PYTHON = System.getenv().getOrDefault("PROGLOG_PYTHON", "");

    /// Skips the test on a machine without that Python, unless the checks require it.
    static void assumeInstalled() {
        assumeTrue(
                (!PYTHON.isEmpty() && Files.isExecutable(Path.of(PYTHON)))
                        || "true".equals(System.getenv("REQUIRE_KAFKA_CLIENTS")),
                "needs PROGLOG_PYTHON, with confluent-kafka 2.12 or later");
    }

    // It fails that batch, and then sends those behind it with a new epoch, even if they are
    // stored.
    @Override
    public boolean retries(Errors error) {
        return error != Errors.CORRUPT_MESSAGE;
    }

    @Override
    public List<String> produce(String topic) throws IOException, InterruptedException {
        return run("produce", topic, PARTITIONS, RECORDS);
    }

    @Override
    public List<String> consume(String topic, String group, String protocol, int count)
            throws IOException, InterruptedException {
        return run("consume", topic, group, protocol, count);
    }

    @Override
    public void copy(String topic, String target, String protocol, int count)
            throws IOException, InterruptedException {
        run("copy", topic, target, protocol, count);
    }

    private List<String> run(Object... words) throws IOException, InterruptedException {
        return output(words).stream().filter(line -> line.matches("\\d+:.*")).toList();
    }

    /// All that the program prints for a method and its arguments. It ends itself in time.
    List<String> output(Object... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PYTHON, "-c", program(), servers, name));
        List.of(words).forEach(word -> command.add(word.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            List<String> lines = process.inputReader(UTF_8).lines().toList();
            assertThat(process.waitFor()).as(String.join("\n", lines)).isZero();
            return lines;
        } finally {
            process.destroyForcibly();
        }
    }

    private static String program() throws IOException {
        try (InputStream text = Application.class.getResourceAsStream("application.py")) {
            return new String(Objects.requireNonNull(text).readAllBytes(), UTF_8);
        }
    }
}
