package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.LoggedLines;

/// The first node has the settings of Compose's, or of `init --bootstrap`, and loses its disk.
@Tag("cluster")
final class SecondClusterTest {

    @Test
    @Tag("long")
    void aNodeWithAnEmptyDiskWaitsForItsSilentSeedsAndThenJoinsThem(@TempDir Path folder)
            throws Exception {
        try (TestAgents agents = TestAgents.in(folder);
                LoggedLines logged = LoggedLines.of("proglog.consensus.rejoin.BootstrapCheck")) {
            agents.startThree();
            agents.append(agents.leader(), "kept");
            List.of("a", "b", "c").forEach(agents::stop);
            Files.move(folder.resolve("node-a"), folder.resolve("lost"));
            String b = "127.0.0.1:" + agents.settings("b").get(Setting.GOSSIP_PORT);
            String c = "127.0.0.1:" + agents.settings("c").get(Setting.GOSSIP_PORT);
            agents.settings("a").put(Setting.START_JOIN_ADDRS, b + "," + c);
            agents.settings("b").put(Setting.START_JOIN_ADDRS, c);
            AgentConfig first = agents.config("a");

            try (Background<Agent> starting = Background.start(() -> Agent.start(first))) {
                String waiting = "WARN a has an empty disk, and waits for %s, %s,".formatted(b, c);
                Background.until(
                        () -> logged.lines().stream().anyMatch(line -> line.startsWith(waiting)));
                var _ = agents.launch("b");
                var _ = agents.launch("c");

                try (Agent joined = starting.result()) {
                    Background.until(() -> joined.log().offsets().next() == 1);
                    assertThat(joined.log().read(0).value()).isEqualTo(Bytes.utf8("kept"));
                }
            }
        }
    }
}
