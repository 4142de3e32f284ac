package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.FreePorts;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.Relocation;

/// A cluster whose ports have been taken while it was down.
@Tag("seconds")
final class MovedClusterTest {

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int RECORDS = 20;

    @TempDir private Path folder;
    private TestAgents agents;

    @BeforeEach
    void fillAndStop() throws IOException {
        agents = TestAgents.in(folder);
        agents.startThree();
        for (int i = 0; i < RECORDS; i++) {
            agents.append(agents.leader(), "record " + i);
        }
        agents.awaitAll(RECORDS);
        NAMES.forEach(agents::stop);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    @Tag("long")
    void keepsItsRecordsOnOtherPorts() throws IOException {
        Relocation.move(moved());

        for (String name : NAMES) {
            agents.launch(name);
        }
        Background.until(() -> agents.leader().log().nodes().size() == NAMES.size());
        assertThat(agents.append(agents.leader(), "more")).isEqualTo(RECORDS);
        agents.awaitAll(RECORDS + 1);
        for (String name : NAMES) {
            assertThat(agents.agent(name).log().read(RECORDS - 1).value())
                    .isEqualTo(Bytes.utf8("record " + (RECORDS - 1)));
        }
    }

    @Test
    void staysWhereItIsWhenMostOfItIsLost() throws IOException {
        List<ConsensusConfig> nodes = moved();
        for (ConsensusConfig lost : nodes.subList(1, NAMES.size())) {
            Files.move(
                    lost.directory(),
                    lost.directory().resolveSibling("lost " + lost.self().name()));
        }

        assertThatThrownBy(() -> Relocation.move(nodes))
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "only 1 of 3 nodes have their data: acknowledged records could be lost");
    }

    // All of them with other ports, by which they find each other.
    private List<ConsensusConfig> moved() throws IOException {
        List<ConsensusConfig> nodes = new ArrayList<>();
        String first = "";
        for (String name : NAMES) {
            Map<Setting, String> settings = agents.settings(name);
            for (Setting port : List.of(Setting.RPC_PORT, Setting.RAFT_PORT, Setting.GOSSIP_PORT)) {
                settings.put(port, Integer.toString(FreePorts.any()));
            }
            if (first.isEmpty()) {
                first = "127.0.0.1:" + settings.get(Setting.GOSSIP_PORT);
            } else {
                settings.put(Setting.START_JOIN_ADDRS, first);
            }
            nodes.add(agents.config(name).node().consensus());
        }
        return nodes;
    }
}
