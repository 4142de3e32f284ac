package proglog.deploy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.FreePorts;
import proglog.v1.Server;

/// Runs the Compose file as documented in its first lines.
@NeedsEngine
@Tag("cluster")
@Tag("minutes")
final class ComposeTest {

    private static final int SOME = 30;
    private static final List<String> NODES = List.of("node-0", "node-1", "node-2");

    @Test
    void survivesTheLossOfANode(@TempDir Path scratch) throws IOException, InterruptedException {
        Optional<List<String>> program = Compose.program();
        assumeTrue(
                program.isPresent() || "true".equals(System.getenv("REQUIRE_DOCKER")),
                "needs docker compose, or docker-compose");
        Certificates certificates = Certificates.make(scratch.resolve("certs"), NODES);
        ChannelCredentials root = certificates.root();

        try (Compose compose =
                Compose.up(program.orElseThrow(), certificates, FreePorts.row(NODES.size()))) {
            List<NodeEndpoint> endpoints = compose.endpoints(root);
            awaitWhole(compose, endpoints);
            try (SteadyProducer steadyProducer = SteadyProducer.start(() -> endpoints)) {
                steadyProducer.awaitMore(SOME);

                compose.run("kill", leader(endpoints));

                steadyProducer.awaitMore(SOME);
                compose.run("up", "-d");
                awaitWhole(compose, endpoints);
                steadyProducer.close();
                for (int node = 0; node < NODES.size(); node++) {
                    steadyProducer.verify(NODES.get(node), endpoints.get(node));
                }
            }
        }
    }

    private static void awaitWhole(Compose compose, List<NodeEndpoint> endpoints) {
        try {
            Waiting.until("three nodes with a vote")
                    .until(() ->
                            endpoints.stream().allMatch(endpoint -> isWhole(endpoint.servers())));
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "not all three nodes have a vote:\n"
                            + compose.run("logs", "--no-color", "--tail=8"),
                    e);
        }
    }

    private static boolean isWhole(List<Server> servers) {
        return servers.size() == NODES.size() && servers.stream().anyMatch(Server::getIsLeader);
    }

    private static String leader(List<NodeEndpoint> endpoints) {
        return endpoints.getFirst().servers().stream()
                .filter(Server::getIsLeader)
                .findAny()
                .orElseThrow()
                .getId();
    }
}
