package proglog.kafka;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import proglog.HostPort;
import proglog.kafka.KafkaListener.Protocol;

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

    /// With the default settings of TLS.
    public KafkaConfig(
            List<KafkaListener> listeners, int autoCreatedPartitions, Optional<Path> usersFile) {
        this(listeners, autoCreatedPartitions, usersFile, KafkaTls.DEFAULT);
    }

    /// With only the listener of `kafka-port`.
    ///
    /// @param advertised the address that clients are told; the port 0 stands for the bound one
    /// @param isPlaintext whether it goes without TLS, and lets every client do everything; `bind`
    ///   must then be a loopback address
    public KafkaConfig(
            InetSocketAddress bind,
            HostPort advertised,
            boolean isPlaintext,
            int autoCreatedPartitions,
            Optional<Path> usersFile) {
        this(
                List.of(
                        new KafkaListener(
                                KafkaListener.OF_KAFKA_PORT,
                                isPlaintext
                                        ? Protocol.PLAINTEXT_WITHOUT_ACL
                                        : Protocol.SSL_OR_SASL_SSL,
                                bind,
                                advertised)),
                autoCreatedPartitions,
                usersFile);
    }

    /// The same without passwords.
    public KafkaConfig(
            InetSocketAddress bind,
            HostPort advertised,
            boolean isPlaintext,
            int autoCreatedPartitions) {
        this(bind, advertised, isPlaintext, autoCreatedPartitions, Optional.empty());
    }

    /// The address of the first listener.
    public InetSocketAddress bind() {
        return listeners.getFirst().bind();
    }

    /// The address that the clients of the first listener are told.
    public HostPort advertised() {
        return listeners.getFirst().advertised();
    }

    /// Whether the first listener goes without TLS, and lets every client do everything.
    public boolean isPlaintext() {
        return listeners.getFirst().protocol() == Protocol.PLAINTEXT_WITHOUT_ACL;
    }
}
