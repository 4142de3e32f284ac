package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.Consistency;
import proglog.Deadline;
import proglog.loadbalance.Consumer;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.PositionList;
import proglog.loadbalance.Producer;
import proglog.loadbalance.Proglog;

/// A client has no route to the leader of the default log, which the other nodes reach.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
final class CutOffClientTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    private final Map<String, Firewall> firewalls = new TreeMap<>();
    private TestAgents agents;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        for (String node : NODES) {
            Map<Setting, String> settings = agents.settings(node);
            Firewall firewall =
                    Firewall.before(
                            Integer.parseInt(
                                    Objects.requireNonNull(settings.get(Setting.RPC_PORT))));
            firewalls.put(node, firewall);
            settings.put(Setting.ADVERTISE_RPC_ADDR, firewall.address());
            settings.put(Setting.ELECTION_TIMEOUT, "2s"); // the leader stays on a busy machine
        }
        agents.startThree();
    }

    @AfterEach
    void permit() {
        firewalls.values().forEach(Firewall::permit);
    }

    @AfterAll
    void stop() throws IOException {
        agents.close();
        for (Firewall firewall : firewalls.values()) {
            firewall.close();
        }
    }

    @Test
    void aRunningClientGoesOnWhilePacketsAreDroppedAndReturnsToTheLeader() throws IOException {
        Firewall leader = ofLeader();
        try (Proglog client = connect();
                Producer producer = client.producer()) {
            long first = producer.send(Bytes.utf8("before")).join();

            leader.drop();
            assertThat(producer.send(Bytes.utf8("sent")).join()).isEqualTo(first + 1);
            assertThat(client.log().append(Bytes.utf8("appended"))).isEqualTo(first + 2);
            new ConsumerOffsets(client.channel()).reset("dropped", first);
            assertThat(values(client, first, 3)).containsExactly("before", "sent", "appended");

            leader.permit(); // the leader gets the first attempt of "sent" now
            Bytes large = Bytes.wrap(new byte[100_000]);
            long[] next = {first + 3};
            Background.until(() -> {
                long before = leader.forwarded();
                assertThat(client.log().append(large)).isEqualTo(next[0]++);
                return leader.forwarded() - before >= large.length();
            });
        }
    }

    @Test
    void aNewClientAppendsAndKeepsPositionsWhileTheLeaderRefusesIt() throws Exception {
        ofLeader().refuse();
        try (Proglog client = connect();
                Producer producer = client.producer()) {
            long first = client.log().append(Bytes.utf8("appended"));
            assertThat(producer.send(Bytes.utf8("sent")).join()).isEqualTo(first + 1);
            assertThat(values(client, first, 2)).containsExactly("appended", "sent");

            ConsumerOffsets positions = new ConsumerOffsets(client.channel());
            positions.reset("billing", first);
            try (Consumer billing = client.consumer("billing")) {
                assertThat(billing.next().offset()).isEqualTo(first);
                billing.save();
            }
            assertThat(positions.list().current())
                    .filteredOn(one -> one.name().equals("billing"))
                    .singleElement()
                    .returns(first + 1, PositionList.Entry::offset);
            client.logs().deletePosition(Optional.empty(), "billing");
            assertThat(positions.list().current()).noneMatch(one -> one.name().equals("billing"));
        }
    }

    private Firewall ofLeader() {
        String leader =
                agents.leader().log().consensus().leadership().leader().orElseThrow().name();
        return Objects.requireNonNull(firewalls.get(leader));
    }

    private Proglog connect() throws IOException {
        return Proglog.connect(
                firewalls.values().stream()
                        .map(Firewall::address)
                        .collect(Collectors.joining(",", "proglog:///", "")),
                agents.credentials("root"));
    }

    private static List<String> values(Proglog client, long first, int count) {
        return LongStream.range(first, first + count)
                .mapToObj(at -> client.log().read(at, Consistency.LINEARIZABLE, Deadline.never()))
                .map(record -> record.value().toUtf8())
                .toList();
    }
}
