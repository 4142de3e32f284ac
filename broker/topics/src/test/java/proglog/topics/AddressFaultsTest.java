package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.HostPort;

/// The rules for advertised addresses, with a made-up DNS and without sockets.
final class AddressFaultsTest {

    private static final Map<String, List<InetAddress>> DNS =
            Map.of(
                    "broker.example", List.of(InetAddress.ofLiteral("192.0.2.7")),
                    "laptop", List.of(InetAddress.ofLiteral("127.0.1.1")));

    private static Endpoint endpoint(String bind, String advertised) {
        HostPort bound = HostPort.parse(bind);
        return new Endpoint(
                "the-setting",
                new InetSocketAddress(InetAddress.ofLiteral(bound.host()), bound.port()),
                HostPort.parse(advertised),
                true);
    }

    private static List<String> faults(String ofOther, Endpoint... own) {
        return new AddressFaults(List.of(own), host -> DNS.getOrDefault(host, List.of()))
                .among(Map.of("b", Stream.of(ofOther.split(" ")).map(HostPort::parse).toList()));
    }

    @ParameterizedTest
    @CsvSource({
        "a local cluster, 127.0.0.1:8405, 127.0.0.1:8405, 127.0.0.1:8415",
        "a mapped port, 0.0.0.0:8405, 127.0.0.1:8415, 127.0.0.1:8405",
        "a pod, 0.0.0.0:9092, proglog-0.nodes:9092, proglog-1.nodes:9092",
        "NAT, 10.0.0.1:9092, broker.example:9092, 10.0.0.2:9092",
        "a proxy on the machine, 127.0.0.1:9092, broker.example:443, broker.example:444",
        "the machine's own name, 127.0.0.1:9092, laptop:9092, laptop:9093",
        "a name that only clients resolve, 127.0.0.1:9092, tunnel.example:9092, 127.0.0.1:9093",
        "any free port, 127.0.0.1:0, 127.0.0.1:0, 127.0.0.1:0"
    })
    void findsNothingInAnOrdinarySetUp(String setUp, String bind, String advertised, String other) {
        assertThat(faults(other, endpoint(bind, advertised))).as(setUp).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "lb.example:9092, LB.example.:9092",
        "localhost:9092, 127.0.0.1:9092",
        "[::1]:9092, [0::1]:9092"
    })
    void namesTheNodeThatAdvertisesTheSameAddress(String own, String other) {
        assertThat(faults("b:8400 " + other, endpoint("0.0.0.0:9092", own)))
                .containsExactly(
                        "it advertises the same address %s as b: give each node its own in the-setting"
                                .formatted(own));
    }

    @Test
    void findsOneAddressForTwoPorts() {
        assertThat(
                        faults(
                                "b:8400",
                                endpoint("0.0.0.0:9092", "a:9092"),
                                endpoint("0.0.0.0:9093", "a:9092")))
                .containsExactly(
                        "it advertises a:9092 for 2 of its ports: give each its own address in"
                                + " the-setting");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0.0.0.0:9092 | which no client can call",
                "192.0.2.7:9092 | but listens only on 127.0.0.1:9092",
                "broker.example:9092 | but listens only on 127.0.0.1:9092"
            })
    void findsAnAddressThatCannotLeadToThePort(String advertised, String fault) {
        assertThat(faults("b:8400", endpoint("127.0.0.1:9092", advertised)))
                .singleElement()
                .asString()
                .startsWith("it advertises %s, %s".formatted(advertised, fault));
    }
}
