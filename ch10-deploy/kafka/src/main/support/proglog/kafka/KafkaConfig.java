package proglog.kafka;

import java.net.InetSocketAddress;
import proglog.HostPort;

/// The configuration of a node's port for Kafka's clients. Immutable.
///
/// @param bind the address it listens on
/// @param advertised the address that clients are told; the port 0 stands for the bound one
/// @param isPlaintext whether it goes without TLS, and lets every client do everything
/// @param autoCreatedPartitions of a topic that is created because a client names it; 0: never
public record KafkaConfig(
        InetSocketAddress bind,
        HostPort advertised,
        boolean isPlaintext,
        int autoCreatedPartitions) {

    /// Rejects plaintext on an address that other machines can reach.
    public KafkaConfig {
        if (isPlaintext && !bind.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("plaintext needs a loopback address");
        }
    }
}
