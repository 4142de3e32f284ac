package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.security.cli.Pki;

/// Host names of Docker and Kubernetes that are invalid in a URI.
final class OddHostNamesTest {

    @ParameterizedTest
    @CsvSource({
        "node_1, node_1, ''",
        "node_1, NODE_1, ''",
        "proglog-0.4711-shop, proglog-0.4711-shop, ''",
        "node_1, node_2, is not for the host name node_2",
        "proglog-0.4711-shop, proglog-1.4711-shop, is not for the host name proglog-1.4711-shop"
    })
    void areCheckedLikeAllOthers(
            String certified, String called, String failure, @TempDir Path folder)
            throws IOException {
        Pki ours = Pki.in(folder);
        try (MutualTls tls = MutualTls.open(ours.issue("server", Role.SERVER, certified));
                HealthServer server = HealthServer.start(tls.serverForAnyone());
                HealthClient client = new HealthClient(channel(server, called, tls))) {
            assertThat(client.failure()).contains(failure);
            assertThat(client.failure().isEmpty()).isEqualTo(failure.isEmpty());
        }
    }

    private static ManagedChannel channel(HealthServer server, String host, MutualTls tls) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.port(), tls.client())
                .overrideAuthority(host + ":" + server.port())
                .build();
    }
}
