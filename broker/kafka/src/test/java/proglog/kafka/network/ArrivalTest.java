package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.HostPort;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.topics.MetadataCache.Broker;

public final class ArrivalTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /// A client of the listener `name`, on a node with `listeners`.
    public static Arrival by(String name, String listeners) {
        Listeners own = of(listeners);
        Listener used =
                own.all().stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
        return new Arrival(own, used, LOOPBACK, LOOPBACK);
    }

    // Each word is NAME or NAME:PROTOCOL. A listener advertises its name as its host.
    private static Listeners of(String listeners) {
        return new Listeners(
                Arrays.stream(listeners.split(" ")).map(ArrivalTest::listener).toList());
    }

    private static Listener listener(String word) {
        List<String> parts = List.of(word.split(":"));
        return Listener.of(
                new KafkaListener(
                        parts.getFirst(),
                        word.equals("KAFKA_PORT")
                                ? Protocol.SSL_OR_SASL_SSL
                                : Protocol.valueOf(parts.getLast()),
                        new InetSocketAddress(LOOPBACK, 7),
                        new HostPort(parts.getFirst(), 0)));
    }

    private static Broker other(String listeners) {
        return new Broker("other", "unnamed:1", true, "", 1, of(listeners).reports());
    }

    @ParameterizedTest
    @CsvSource({
        // by the name
        "SSL, PLAINTEXT SSL, SSL PLAINTEXT, SSL:7",
        "IN, IN:SSL OUT:SSL, OUT:SSL IN:SSL, IN:7",
        "KAFKA_PORT, KAFKA_PORT SSL, KAFKA_PORT SSL, KAFKA_PORT:7",
        "IN, IN:SSL, OUT:SSL, ''",
        // while a listener is added
        "PLAINTEXT, KAFKA_PORT PLAINTEXT, KAFKA_PORT, ''",
        "SSL, KAFKA_PORT SSL, KAFKA_PORT, ''",
        // while the nodes move from kafka-port to listeners
        "KAFKA_PORT, KAFKA_PORT, PLAINTEXT SASL_SSL SSL, SASL_SSL:7",
        "SASL_SSL, PLAINTEXT SASL_SSL SSL, KAFKA_PORT, KAFKA_PORT:7",
        "SSL, PLAINTEXT SASL_SSL SSL, KAFKA_PORT, ''",
        "PLAINTEXT, PLAINTEXT SSL, KAFKA_PORT, ''",
        "KAFKA_PORT, KAFKA_PORT, PLAINTEXT, ''",
        "KAFKA_PORT, KAFKA_PORT:PLAINTEXT_WITHOUT_ACL, SSL SASL_PLAINTEXT PLAINTEXT, PLAINTEXT:7",
        "PLAINTEXT, SSL PLAINTEXT, KAFKA_PORT:PLAINTEXT_WITHOUT_ACL, KAFKA_PORT:7",
        "SSL, SSL PLAINTEXT, KAFKA_PORT:PLAINTEXT_WITHOUT_ACL, ''"
    })
    void tellsAClientTheAddressOfItsOwnListenerOnAnotherNode(
            String used, String own, String theirs, String told) {
        assertThat(by(used, own).at(other(theirs), false).address()).isEqualTo(told);
    }

    @Test
    void hidesANodeThatIsNotAnnouncedYet() {
        assertThat(
                        by("SSL", "SSL")
                                .at(new Broker("self", "", true, "", 0, List.of()), true)
                                .address())
                .isEmpty();
    }

    @Test
    void describesTheListenersInKafkasSettings() {
        assertThat(of("KAFKA_PORT IN:PLAINTEXT").settings())
                .containsEntry("listeners", "KAFKA_PORT://localhost:7,IN://localhost:7")
                .containsEntry("advertised.listeners", "KAFKA_PORT://KAFKA_PORT:7,IN://IN:7")
                .containsEntry("listener.security.protocol.map", "KAFKA_PORT:SSL,IN:PLAINTEXT");
    }
}
