package proglog.kafka;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import proglog.kafka.network.KafkaListener;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.kafka.network.KafkaTls;

/// The configuration of a node's listeners for Kafka's clients. Immutable.
///
/// @param listeners one at least; that of `kafka-port` is the first
/// @param autoCreatedPartitions of a topic that is created because a client names it; 0: never
/// @param usersFile with the passwords of users, while it exists; without a path, nobody can log in
/// @param tls of all listeners that have it
public record KafkaConfig(
        List<KafkaListener> listeners,
        int autoCreatedPartitions,
        Optional<Path> usersFile,
        KafkaTls tls) {

    /// Rejects listeners that no client could use.
    public KafkaConfig {
        listeners = List.copyOf(listeners);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException("Kafka's port needs a listener");
        }
        if (usersFile.isEmpty()
                && listeners.stream().anyMatch(one -> one.protocol().needsLogin())) {
            throw new IllegalArgumentException(
                    "a listener with SASL needs the path of a users file");
        }
    }

    /// Whether the first listener goes without TLS, and lets every client do everything.
    public boolean isPlaintext() {
        return listeners.getFirst().protocol() == Protocol.PLAINTEXT_WITHOUT_ACL;
    }
}
