package proglog.kafka.network;

import java.util.List;
import java.util.Locale;

/// What the listeners with TLS ask of a client. Immutable.
///
/// @param clientAuth as in Kafka, it does not apply to `SASL_SSL`, which asks for no certificate
/// @param protocols one or both of [#PROTOCOLS]
public record KafkaTls(ClientAuth clientAuth, List<String> protocols) {

    /// The versions of TLS that a listener can accept.
    public static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

    /// A certificate, and TLS 1.3.
    public static final KafkaTls DEFAULT = new KafkaTls(ClientAuth.REQUIRED, List.of("TLSv1.3"));

    /// Kafka's `ssl.client.auth`.
    public enum ClientAuth {
        /// A client needs a certificate or, on `kafka-port`, a password.
        REQUIRED,
        /// A client without a certificate is `User:ANONYMOUS`. A certificate must be valid.
        REQUESTED,
        /// No client is asked for a certificate.
        NONE;

        /// Its value in the settings.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Sorts the protocols, and rejects unknown ones.
    public KafkaTls {
        protocols = protocols.stream().distinct().sorted().toList();
        if (protocols.isEmpty() || !PROTOCOLS.containsAll(protocols)) {
            throw new IllegalArgumentException(
                    "%s are not among %s".formatted(protocols, PROTOCOLS));
        }
    }
}
