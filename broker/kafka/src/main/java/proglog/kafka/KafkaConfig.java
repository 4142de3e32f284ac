package proglog.kafka;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import proglog.HostPort;

/// The configuration of a node's port for Kafka's clients. Immutable.
///
/// @param bind the address it listens on
/// @param advertised the address that clients are told; the port 0 stands for the bound one
/// @param isPlaintext whether it goes without TLS, and lets every client do everything
/// @param autoCreatedPartitions of a topic that is created because a client names it; 0: never
/// @param usersFile with the passwords of users, while it exists; ignored in plaintext
public record KafkaConfig(
        InetSocketAddress bind,
        HostPort advertised,
        boolean isPlaintext,
        int autoCreatedPartitions,
        Optional<Path> usersFile) {

    /// Without passwords.
    public KafkaConfig(
            InetSocketAddress bind,
            HostPort advertised,
            boolean isPlaintext,
            int autoCreatedPartitions) {
        this(bind, advertised, isPlaintext, autoCreatedPartitions, Optional.empty());
    }

    /// Rejects plaintext on an address that other machines can reach.
    public KafkaConfig {
        if (isPlaintext && !bind.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("plaintext needs a loopback address");
        }
    }
}
