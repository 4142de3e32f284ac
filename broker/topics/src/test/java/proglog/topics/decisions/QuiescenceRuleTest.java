package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The node `a` leads, and `b` and `c` follow with all its entries.
final class QuiescenceRuleTest {

    private final PartitionEntry.Builder partition = PartitionEntry.newBuilder().setId(1);
    private final Map<String, ReplicaReport.Builder> reports = new HashMap<>();

    QuiescenceRuleTest() {
        for (String node : List.of("a", "b", "c")) {
            partition.addReplicasBuilder().setNode(node).setPhase(Phase.PHASE_VOTER);
            reports.put(
                    node,
                    ReplicaReport.newBuilder()
                            .setIsOpen(true)
                            .setTerm(4)
                            .setLastIndex(9)
                            .setLeads(node.equals("a"))
                            .setIsQuiescent(!node.equals("a")));
        }
    }

    private ReplicaReport.Builder on(String node) {
        return Objects.requireNonNull(reports.get(node));
    }

    private boolean mayQuiesce(String node) {
        PartitionEntry state = partition.build();
        ReplicaSet replicas =
                new ReplicaSet(
                        state,
                        name ->
                                Optional.ofNullable(reports.get(name))
                                        .map(its ->
                                                NodeReport.newBuilder()
                                                        .putReplicas(
                                                                Assignments.group(state),
                                                                its.build())
                                                        .build()));
        return new QuiescenceRule(replicas, node, on(node).build()).isAllowed();
    }

    @Test
    void theLeaderQuiescesOnlyAfterEachFollowerThatIsUp() {
        on("b").setIsQuiescent(false);
        assertThat(mayQuiesce("b")).isTrue();
        assertThat(mayQuiesce("a")).isFalse();

        on("b").setIsQuiescent(true);
        assertThat(mayQuiesce("a")).isTrue();
    }

    @Test
    void aFollowerThatIsDownKeepsNoPartitionAwakeButALostMajorityDoes() {
        reports.remove("c");
        assertThat(mayQuiesce("a")).isTrue();
        assertThat(mayQuiesce("b")).isTrue();

        reports.remove("b");
        assertThat(mayQuiesce("a")).isFalse();
    }

    @Test
    void aFollowerWakesWhenItsLeaderIsDownOrStalled() {
        on("a").setProblem("the disk does not respond");
        assertThat(mayQuiesce("b")).isFalse();

        reports.remove("a");
        assertThat(mayQuiesce("b")).isFalse();
    }

    @Test
    void aLeaderWakesWhenItHearsOfALaterTerm() {
        on("b").setTerm(5).setLeads(true);

        assertThat(mayQuiesce("a")).isFalse();
        assertThat(mayQuiesce("c")).isFalse();
    }

    @Test
    void aMissingEntryKeepsTheFollowerAndTheLeaderAwake() {
        on("c").setLastIndex(8);

        assertThat(List.of(mayQuiesce("a"), mayQuiesce("b"), mayQuiesce("c")))
                .containsExactly(false, true, false);
    }

    @Test
    void aReplicaThatJoinsStaysAwake() {
        partition.getReplicasBuilder(2).setPhase(Phase.PHASE_JOINING);

        assertThat(mayQuiesce("c")).isFalse();
    }
}
