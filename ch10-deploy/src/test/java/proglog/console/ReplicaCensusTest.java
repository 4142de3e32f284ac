package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.console.ReplicaCensus.Lacking;
import proglog.console.ReplicaCensus.Share;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.CopyInfo.Role;
import proglog.logs.v1.LogInfo;

final class ReplicaCensusTest {

    private static final String DOWN = "the node is down";

    private static CopyInfo replica(String node, Role role, String problem) {
        return CopyInfo.newBuilder().setNode(node).setRole(role).setProblem(problem).build();
    }

    private static CopyInfo up(String node) {
        return replica(node, Role.ROLE_VOTER, "");
    }

    private static CopyInfo down(String node) {
        return replica(node, Role.ROLE_VOTER, DOWN);
    }

    private static LogInfo log(String leader, CopyInfo... replicas) {
        long down = Stream.of(replicas).filter(one -> one.getProblem().equals(DOWN)).count();
        return LogInfo.newBuilder()
                .setLeader(leader)
                .addAllCopies(List.of(replicas))
                .setMissing((int) down)
                .build();
    }

    private static ReplicaCensus census(LogInfo... orders) {
        return ReplicaCensus.of(new TreeMap<>(Map.of("orders", List.of(orders))));
    }

    @Test
    void namesTheMissingReplicaAndCountsThoseOfEachNode() {
        ReplicaCensus census =
                census(log("a", up("a"), up("b"), up("c")), log("a", up("a"), up("b"), down("d")));

        assertThat(census.lacking())
                .containsExactly(
                        new Lacking(
                                "orders", 1, true, 2, 3, List.of(new ReplicaView("d", DOWN, 0))));
        assertThat(census.nodes())
                .containsExactly(
                        entry("a", new Share(2, 2)),
                        entry("b", new Share(2, 0)),
                        entry("c", new Share(1, 0)),
                        entry("d", new Share(1, 0)));
    }

    @Test
    void theOnlyReplicaOnASingleNodeIsEnough() {
        assertThat(census(log("a", up("a"))).lacking()).isEmpty();
    }

    @Test
    void aMoveLacksAReplicaOnlyIfAVoterIsDown() {
        CopyInfo joining = replica("d", Role.ROLE_JOINING, "");

        ReplicaCensus census =
                census(
                        log("a", up("a"), up("b"), replica("c", Role.ROLE_LEAVING, ""), joining),
                        log("a", up("a"), up("b"), replica("c", Role.ROLE_LEAVING, DOWN), joining),
                        log("a", up("a"), up("b"), replica("c", Role.ROLE_LEAVING, DOWN), up("d")));

        assertThat(census.lacking())
                .map(one -> "%s: %s of %s".formatted(one.partition(), one.inSync(), one.wanted()))
                .containsExactly("1: 2 of 3", "2: 3 of 4");
    }

    @Test
    void listsOnlyTheWorstOfManyPartitions() {
        List<LogInfo> clicks = Collections.nCopies(255, log("a", up("a"), up("b"), down("c")));
        List<LogInfo> orders = List.of(log("", up("a"), down("c"), down("d")));

        ReplicaCensus census =
                ReplicaCensus.of(new TreeMap<>(Map.of("clicks", clicks, "orders", orders)));

        assertThat(census.lackingCount()).isEqualTo(256);
        assertThat(census.lacking())
                .extracting(one -> one.topic() + ":" + one.partition())
                .containsExactly("orders:0", "clicks:0", "clicks:1", "clicks:2", "clicks:3");
    }
}
