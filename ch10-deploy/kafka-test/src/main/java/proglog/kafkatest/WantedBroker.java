package proglog.kafkatest;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;

/// What an `annotation` asks for. Immutable.
///
/// @param placeholders resolves those in a text
record WantedBroker(WithTestBroker annotation, UnaryOperator<String> placeholders) {

    // Where Spring Boot, tests that were written for `@EmbeddedKafka`, and Quarkus look.
    private static final List<String> PROPERTIES =
            List.of(
                    "spring.kafka.bootstrap-servers",
                    "spring.embedded.kafka.brokers",
                    "kafka.bootstrap.servers");

    /// The annotation's own settings.
    Map<String, String> brokerProperties() {
        Properties parsed = new Properties();
        try {
            for (String line : annotation.brokerProperties()) {
                parsed.load(new StringReader(placeholders.apply(line)));
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        Map<String, String> settings = new HashMap<>();
        parsed.stringPropertyNames()
                .forEach(name -> settings.put(name, parsed.getProperty(name).strip()));
        return settings;
    }

    /// All settings of the broker.
    Map<String, String> settings() {
        Map<String, String> settings = brokerProperties();
        settings.putIfAbsent("num.partitions", String.valueOf(annotation.partitions()));
        return settings;
    }

    void createTopics(TestBroker broker) {
        for (String topic : annotation.topics()) {
            broker.createTopic(placeholders.apply(topic), annotation.partitions());
        }
    }

    /// The properties that have the address of `broker`.
    Map<String, String> addresses(TestBroker broker) {
        Map<String, String> properties = new HashMap<>();
        PROPERTIES.forEach(name -> properties.put(name, broker.bootstrapServers()));
        if (!annotation.bootstrapServersProperty().isEmpty()) {
            properties.put(annotation.bootstrapServersProperty(), broker.bootstrapServers());
        }
        return properties;
    }
}
