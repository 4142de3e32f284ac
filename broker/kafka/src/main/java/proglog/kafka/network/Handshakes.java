package proglog.kafka.network;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.kafka.protocol.Limits;
import proglog.security.ListenerTls;
import proglog.security.MutualTls;

/// Begins the TLS of a node's listeners as its settings say. For a handshake that fails, it names
/// the setting that would admit the client. Thread-safe.
public final class Handshakes {

    // The JDK's TLS takes a little less than Netty's pieces of 16 KiB. Netty would then copy each
    // further piece of a response behind the rest of the last one.
    private static final int TLS_RECORD_BYTES = 16_000;

    private final KafkaTls settings;
    private final ListenerTls tls;

    public Handshakes(KafkaTls settings, MutualTls files) {
        this.settings = settings;
        this.tls = new ListenerTls(files, settings.protocols(), Limits.IDLE, this::withRemedy);
    }

    /// Adds TLS to the end of `pipeline`.
    ///
    /// @param hasPasswords whether the client can log in
    public void begin(ChannelPipeline pipeline, Protocol protocol, boolean hasPasswords) {
        pipeline.addLast(
                tls.accept(protocol.needsLogin() ? ClientAuth.NONE : certificates(hasPasswords)));
        pipeline.get(SslHandler.class).setWrapDataSize(TLS_RECORD_BYTES);
    }

    // Beside passwords, kafka-port asks for a certificate, and verifies one that it gets.
    private ClientAuth certificates(boolean hasPasswords) {
        return switch (settings.clientAuth()) {
            case REQUIRED -> hasPasswords ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            case NONE -> ClientAuth.NONE;
        };
    }

    private String withRemedy(String reason) {
        return remedy(reason).map(remedy -> reason + "; " + remedy).orElse(reason);
    }

    private Optional<String> remedy(String reason) {
        if (reason.equals("it presented no certificate")) {
            return Optional.of(Login.ANONYMOUS_REMEDY);
        } else if (reason.equals("it does not speak TLS")) {
            return Optional.of(
                    "such a client needs a PLAINTEXT or SASL_PLAINTEXT listener in"
                            + " kafka-listeners");
        } else if (reason.startsWith("it does not offer TLS")) {
            return KafkaTls.PROTOCOLS.stream()
                    .filter(one -> !settings.protocols().contains(one))
                    .findFirst()
                    .map(
                            "to admit a client with %1$s, add %1$s to kafka-ssl-enabled-protocols"
                                    ::formatted);
        } else if (reason.contains(" is not signed by ")) {
            return Optional.of("to admit all clients of its CA, add that CA to server-tls-ca-file");
        }
        return Optional.empty();
    }
}
