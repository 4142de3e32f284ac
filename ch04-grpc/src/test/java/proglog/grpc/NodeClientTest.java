package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import proglog.InMemoryLog;

/// The server speaks standard gRPC: a JavaScript client, which shares no code with it, can use all
/// of it.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "npm is a script of another kind there")
@Tag("external")
final class NodeClientTest {

    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void canCallEveryMethod() throws IOException, InterruptedException {
        NodeClient client = NodeClient.install(Path.of("../ch04-grpc/target/node"));
        try (Loopback loopback = new Loopback();
                InMemoryLog log = new InMemoryLog()) {
            LogServer server = loopback.serve(log);

            assertThat(client.failures(server.address())).isEmpty();
        }
    }
}
