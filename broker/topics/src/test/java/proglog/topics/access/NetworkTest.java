package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NetworkTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.0.0.0, true",
        "10.0.0.0/8, 10.255.255.255, true",
        "10.0.0.0/8, 11.0.0.0, false",
        "10.0.0.0/8, 9.255.255.255, false",
        "192.168.1.128/25, 192.168.1.127, false",
        "192.168.1.200/25, 192.168.1.128, true",
        "10.0.0.7/32, 10.0.0.7, true",
        "10.0.0.7/32, 10.0.0.6, false",
        "10.0.0.7, 10.0.0.7, true",
        "10.0.0.0/8, ::ffff:10.1.2.3, true",
        "0.0.0.0/0, 255.255.255.255, true",
        "0.0.0.0/0, ::1, false",
        "::/0, ::1, true",
        "::/0, 0.0.0.1, false",
        "2001:db8::/32, 2001:db8:ffff::1, true",
        "2001:db8::/33, 2001:db8:8000::, false",
        "fe80::/10, fe80::1%1, true",
        "::1/128, ::1, true"
    })
    void hasTheAddressesOfItsPrefixAndItsFamily(String host, String client, boolean expected) {
        assertThat(
                        Network.parse(host)
                                .orElseThrow()
                                .contains(Network.of(InetAddress.ofLiteral(client))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/8",
                "10.0.0.0/",
                "10.0.0.0/33",
                "10.0.0.0/-1",
                "10.0.0.0/8/8",
                "10.0.0.0/255.0.0.0",
                "10/8",
                "010.0.0.0/8",
                "a.example/24",
                "cafe/24",
                "::/129",
                "fe80::%1/64",
                "::ffff:10.0.0.0/8",
                "::ffff:10.0.0.0/104"
            })
    void rejectsWhatIsNoNetwork(String host) {
        assertThat(Network.parse(host)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.200/25, 192.168.1.128/25",
        "1.2.3.4/0, 0.0.0.0/0",
        "2001:0DB8:0:0::7/32, 2001:db8::/32",
        "0:0:0:0:0:0:0:1/128, ::1/128",
        "::1/0, ::/0",
        "ffff::1/16, ffff::/16",
        "::10.0.0.1/120, ::a00:0/120",
        "1:0:0:2:0:0:3:40/128, 1::2:0:0:3:40/128",
        "10:0:0:2:0:0:0:3/128, 10:0:0:2::3/128",
        "1:0:2:3:4:5:6:7/128, 1:0:2:3:4:5:6:7/128",
        "::1, 0:0:0:0:0:0:0:1"
    })
    void hasOnePlainSpelling(String host, String expected) {
        assertThat(Network.plain(host)).contains(expected);
    }
}
