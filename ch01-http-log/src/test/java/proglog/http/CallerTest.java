package proglog.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CallerTest {

    private static Caller from(String address) {
        return new Caller(
                new InetSocketAddress(InetAddress.ofLiteral(address), 1), Optional.empty());
    }

    @Test
    void isLocalOnlyOnLoopback() {
        assertThat(from("127.0.0.1").isLocal()).isTrue();
        assertThat(from("::1").isLocal()).isTrue();
        assertThat(from("192.0.2.1").isLocal()).isFalse();
        assertThat(Caller.UNKNOWN.isLocal()).isFalse();
    }
}
