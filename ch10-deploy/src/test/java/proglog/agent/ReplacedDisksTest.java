package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;

/// An operator replaces every disk, and waits for nothing but `/health/ready` in between.
@Tag("cluster")
final class ReplacedDisksTest {

    private static final List<String> LOGS = List.of("orders", "payments");

    @Test
    @Tag("long")
    void keepsARecordThatOnlyTheOldDisksHad(@TempDir Path folder) throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            agents.append(agents.leader(), "kept");
            try (Proglog client = agents.connect("root")) {
                LOGS.forEach(log -> client.logs().create(log).append(Message.of(log)));
            }
            String second = "127.0.0.1:" + agents.settings("b").get(Setting.GOSSIP_PORT);
            agents.settings("a").put(Setting.START_JOIN_ADDRS, second);

            for (String name : List.of("a", "b", "c")) {
                agents.stop(name);
                Files.move(folder.resolve("node-" + name), folder.resolve("old-" + name));
                Agent replaced = agents.launch(name);
                Background.until(() -> agents.isReady(name));

                assertThat(replaced.log().read(0).value()).isEqualTo(Bytes.utf8("kept"));
            }

            assertThat(agents.append(agents.leader(), "next")).isEqualTo(1);
            try (Proglog client = agents.connect("root")) {
                LOGS.forEach(log ->
                        assertThat(TestPartitions.values(client.log(log))).containsExactly(log));
            }
        }
    }
}
