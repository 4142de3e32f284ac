package proglog.kafka.network;

import java.net.InetSocketAddress;
import proglog.HostPort;

/// An address on which a node serves Kafka's clients. Immutable.
///
/// @param name the same on all nodes, in upper case
/// @param bind the address it listens on
/// @param advertised the address that clients are told; the port 0 stands for the bound one
public record KafkaListener(
        String name, Protocol protocol, InetSocketAddress bind, HostPort advertised) {

    /// The name of the listener that the setting `kafka-port` opens.
    public static final String OF_KAFKA_PORT = "KAFKA_PORT";

    /// Whether a connection is encrypted, and what names its client. The first four are Kafka's.
    /// Nodes exchange these names, and take those with `SSL` for encrypted.
    public enum Protocol {
        /// Every client is `User:ANONYMOUS`, under the ACL.
        PLAINTEXT,
        /// A client needs a certificate, unless [KafkaTls] says otherwise.
        SSL,
        /// A client needs a password, and nothing is encrypted.
        SASL_PLAINTEXT,
        /// A client needs a password, inside TLS.
        SASL_SSL,
        /// That of `kafka-port`: a client needs a certificate or, once there is a user, a password.
        SSL_OR_SASL_SSL,
        /// That of `kafka-plaintext` and `proglog dev`: every client may do everything.
        PLAINTEXT_WITHOUT_ACL;

        /// Whether it has TLS.
        public boolean isEncrypted() {
            return this == SSL || this == SASL_SSL || this == SSL_OR_SASL_SSL;
        }

        /// Whether a client can log in with a password.
        public boolean takesPasswords() {
            return needsLogin() || this == SSL_OR_SASL_SSL;
        }

        /// Whether every client must log in with a password.
        public boolean needsLogin() {
            return this == SASL_PLAINTEXT || this == SASL_SSL;
        }
    }

    /// Rejects a listener without an ACL on an address that other machines can reach.
    public KafkaListener {
        if (protocol == Protocol.PLAINTEXT_WITHOUT_ACL && !bind.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("plaintext needs a loopback address");
        }
    }
}
