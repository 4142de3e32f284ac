package proglog.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.cli.dev.DevSettings.Listener;

final class DevAddressesTest {

    @ParameterizedTest
    @CsvSource({
        "172.18.0.3, true",
        "172.18.255.254, true",
        "172.18.0.1, false", // the gateway
        "172.18.0.2, false", // a forwarder in the container's own namespace
        "172.19.0.3, false",
        "10.0.2.100, false",
        "fd00::3, false"
    })
    void tellsOtherContainersFromAPublishedPort(String remote, boolean isNeighbour) {
        InetAddress local = InetAddress.ofLiteral("172.18.0.2");

        assertThat(DevAddresses.isNeighbour(local, 16, InetAddress.ofLiteral(remote)))
                .isEqualTo(isNeighbour);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, localhost:9092", "::1, localhost:9092", "192.0.2.7, 192.0.2.7:9092"})
    void tellsAClientTheAddressThatItHasUsed(String used, String told) throws SocketException {
        var listener = new Listener(9092, Optional.empty());
        var socket = DevAddresses.of("0.0.0.0", false).sockets(listener).getFirst();
        InetAddress local = InetAddress.ofLiteral(used);

        assertThat(socket.advertised().apply(local, local)).hasToString(told);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, 127.0.0.1:1, localhost:9092",
        "0.0.0.0, 127.0.0.1:1, localhost:9092",
        "192.0.2.7, 192.0.2.7:1, 192.0.2.7:9092"
    })
    void showsAnAddressThatThisMachineCanUse(String bind, String local, String shown) {
        DevAddresses addresses = DevAddresses.of(bind, false);

        assertThat(addresses.local(1)).hasToString(local);
        assertThat(addresses.shown(new Listener(9092, Optional.empty()))).hasToString(shown);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.7, localhost:9092", "192.0.2.8, 192.0.2.7:9092"})
    void inAContainerOnlyANeighbourIsToldItsAddress(String remote, String told)
            throws SocketException {
        var listener = new Listener(9092, Optional.empty());
        var sockets = DevAddresses.of("0.0.0.0", true).sockets(listener);
        InetAddress local = InetAddress.ofLiteral("192.0.2.7");

        assertThat(sockets).hasSize(1);
        assertThat(sockets.getFirst().advertised().apply(local, InetAddress.ofLiteral(remote)))
                .hasToString(told);
    }

    @Test
    void namesTheOptionThatChangesATakenAddress() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var address = (InetSocketAddress) taken.getLocalSocketAddress();

            assertThatThrownBy(() -> DevAddresses.requireFree(address, "--kafka-port"))
                    .hasMessageStartingWith("cannot listen on 127.0.0.1:" + address.getPort())
                    .hasMessageEndingWith("another address with --kafka-port");
        }
    }

    @Test
    void localhostListensOnIpv6TooIfThereIsOne() throws SocketException {
        boolean hasIpv6 = NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null;
        var listener = new Listener(9092, Optional.empty());

        assertThat(DevAddresses.of("localhost", false).sockets(listener)).hasSize(hasIpv6 ? 2 : 1);
    }
}
