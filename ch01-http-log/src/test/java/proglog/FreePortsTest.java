package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Free ports for servers.
final class FreePortsTest {

    @Test
    void areConsecutiveAndFree() throws IOException {
        List<Integer> ports = FreePorts.row(4);

        assertThat(ports)
                .isEqualTo(IntStream.range(ports.getFirst(), ports.getFirst() + 4).boxed().toList())
                .allMatch(port -> port >= 10_000 && port < 32_000); // where systems give none
        for (int port : ports) {
            try (ServerSocket socket =
                    new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
                assertThat(socket.isBound()).isTrue();
            }
        }
    }

    @Test
    void areNotGivenOutAgainBeforeTheirServersStart() {
        assertThat(IntStream.rangeClosed(1, 30).mapToObj(FreePorts::row).flatMap(List::stream))
                .doesNotHaveDuplicates();
    }

    @Test
    void lieInTheRangeThatIsAskedFor() {
        assertThat(FreePorts.row(30, 2_000, 10_000))
                .hasSize(30)
                .allMatch(port -> port >= 2_000 && port < 10_000);
    }

    @Test
    void areFoundWhereverTheOnlyRowBegins() {
        List<Integer> only = FreePorts.row(4);
        for (int shift = 0; shift < 4; shift++) {
            var _ = FreePorts.any();

            assertThat(FreePorts.row(4, only.getFirst(), only.getLast() + 1)).isEqualTo(only);
        }
    }

    @Test
    void includeNoneThatIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            int port = taken.getLocalPort();

            assertThatIllegalStateException()
                    .isThrownBy(() -> FreePorts.row(1, port, port + 1))
                    .withMessageStartingWith("found no row of 1 free ports");
        }
    }
}
