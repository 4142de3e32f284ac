package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

final class ReplicaSetTest {

    private final Map<String, NodeStatuses.Response> responses = new HashMap<>();
    private PartitionEntry partition =
            PartitionEntry.newBuilder()
                    .addAllReplicas(
                            List.of("a", "b", "c").stream()
                                    .map(node ->
                                            ReplicaEntry.newBuilder()
                                                    .setNode(node)
                                                    .setPhase(Phase.PHASE_VOTER)
                                                    .build())
                                    .toList())
                    .build();

    private ReplicaSet replicas() {
        return new ReplicaSet(
                partition,
                node ->
                        Optional.ofNullable(responses.get(node))
                                .flatMap(NodeStatuses.Response::report));
    }

    private void reports(String node, ReplicaReport.Builder replica) {
        NodeReport report =
                NodeReport.newBuilder()
                        .putReplicas(Assignments.group(partition), replica.build())
                        .build();
        responses.put(node, new NodeStatuses.Response(Optional.of(report), Status.OK));
    }

    private static ReplicaReport.Builder open(long next) {
        return ReplicaReport.newBuilder().setIsOpen(true).setNext(next);
    }

    private boolean isStranded() {
        return replicas().isStranded(_ -> true, false);
    }

    @Test
    void theLeaderOfTheLatestTermSpeaksForThePartition() {
        reports("a", open(9).setLeads(true).setTerm(1).setBytes(900));
        reports("b", open(7).setLeads(true).setTerm(2).setFirst(3).setCommittedEnd(6).setBytes(70));
        reports("c", open(7).setTerm(2).setBytes(700));
        LogInfo described = new Descriptions(responses).of(partition);

        assertThat(described.getLeader()).isEqualTo("b");
        assertThat(described.getBytes()).isEqualTo(70);
        assertThat(replicas().end()).isEqualTo(7);
        assertThat(List.of(0, 4, 6, 99))
                .map(at -> PartitionFigures.lag(at, described).orElseThrow())
                .containsExactly(3L, 2L, 0L, 0L);
    }

    @Test
    void aPartitionWithoutALeaderHasTheOffsetsOfItsLongestReplicaAndNoLag() {
        assertThat(PartitionFigures.offsets(new Descriptions(responses).of(partition))).isEmpty();
        reports("a", open(9));
        reports("b", open(7));
        LogInfo described = new Descriptions(responses).of(partition);

        assertThat(PartitionFigures.offsets(described)).contains(new OffsetRange(0, 9));
        assertThat(PartitionFigures.lag(0, described)).isEmpty();
    }

    @Test
    void aDescriptionHasTheSameReplicasInSyncInEveryState() {
        reports("a", open(5).setLeads(true));
        var states =
                List.of(
                        open(5),
                        open(5).setIsBehind(true),
                        open(1).setIsBehind(true),
                        open(5).setProblem("stalled"),
                        ReplicaReport.newBuilder());
        for (Phase phase : EnumSet.complementOf(EnumSet.of(Phase.UNRECOGNIZED))) {
            for (boolean isLeaving : List.of(false, true)) {
                var replica =
                        partition.getReplicas(1).toBuilder()
                                .setPhase(phase)
                                .setIsLeaving(isLeaving);
                partition = partition.toBuilder().setReplicas(1, replica).build();
                for (ReplicaReport.Builder state : states) {
                    reports("b", state);

                    assertThat(PartitionFigures.inSync(new Descriptions(responses).of(partition)))
                            .as("%s%s", replica, state)
                            .isEqualTo(replicas().inSync());
                }
            }
        }
    }

    @Test
    void theReplicaWithTheMostEntriesIsTheFirstCandidateEvenIfTheyHoldNoRecords() {
        reports("a", open(5).setLastIndex(7));
        reports("b", open(5).setLastIndex(8));

        assertThat(replicas().longestFirst(List.of("a", "b", "c"))).containsExactly("b", "a", "c");
    }

    @Test
    void aPreferredLeaderIsNotSettledWhileItsNodeOpensOtherReplicas() {
        assertThat(replicas().isPreferredLeaderSettled()).isFalse();
        reports("a", open(5));
        assertThat(replicas().isPreferredLeaderSettled()).isTrue();

        NodeReport opening =
                replicas().reports().apply("a").orElseThrow().toBuilder()
                        .setIsOpening(true)
                        .build();
        responses.put("a", new NodeStatuses.Response(Optional.of(opening), Status.OK));
        assertThat(replicas().isPreferredLeaderSettled()).isFalse();
    }

    @Test
    void aReplicaThatIsBehindAndLacksRecordsIsNotInSync() {
        reports("a", open(900).setLeads(true));
        reports("b", open(800));
        reports("c", open(2).setIsBehind(true));

        assertThat(replicas().inSync()).containsExactly("a", "b");
        assertThat(new Descriptions(responses).of(partition).getCopiesList())
                .map(CopyInfo::getProblem)
                .containsExactly("", "", "it is catching up, at offset 2 of 900");
    }

    @Test
    void theReplicasOfANewPartitionAreInSyncAtOnce() {
        List.of("a", "b", "c").forEach(node -> reports(node, open(0).setIsBehind(true)));

        assertThat(replicas().inSync()).containsExactly("a", "b", "c");
    }

    @Test
    void anElectionStrandsNoPartition() {
        reports("a", open(5));
        reports("b", open(5));

        assertThat(isStranded()).isFalse();
        assertThat(replicas().isStranded(_ -> true, true)).as("at other addresses").isTrue();
    }

    @Test
    void neitherDoesAReportThatHasNotArrivedOrAReplicaThatIsBeingOpened() {
        reports("a", open(5));
        assertThat(replicas().isStranded(_ -> false, false)).isFalse();

        reports("b", ReplicaReport.newBuilder());
        assertThat(isStranded()).isFalse();
    }

    @Test
    void aPartitionIsStrandedWhenMostVotersAreDownDamagedOrFenced() {
        reports("a", open(5));
        assertThat(isStranded()).isTrue();

        reports("b", ReplicaReport.newBuilder().setProblem("damaged"));
        reports("c", ReplicaReport.newBuilder());
        partition =
                Assignments.with(partition, "c", replica -> replica.setPhase(Phase.PHASE_FENCED));
        assertThat(isStranded()).isTrue();
    }

    @Test
    void aVoterIsRemovedOnlyIfTheOthersKeepAMajority() {
        reports("a", open(5).setLeads(true));
        reports("b", open(5));

        assertThat(replicas().hasMajorityAfterRemoving("b")).isFalse();
        assertThat(replicas().hasMajorityAfterRemoving("c")).isTrue();
    }

    @Test
    void theEndIsTheLeadersOrElseTheLongestReplicas() {
        reports("a", open(5));
        reports("b", open(9));
        assertThat(replicas().end()).isEqualTo(9);
        reports("a", open(5).setLeads(true));
        assertThat(replicas().end()).isEqualTo(5);
    }

    @Test
    void aMajorityIsMoreThanHalfOfTheVoters() {
        reports("a", open(5));
        reports("b", open(5));
        assertThat(replicas().hasMajorityWithout("c")).isTrue();
        assertThat(replicas().hasMajorityWithout("b")).isFalse();
        partition = partition.toBuilder().removeReplicas(2).build();
        assertThat(replicas().hasMajorityWithout("b")).isFalse();
        assertThat(replicas().hasMajorityAfterRemoving("b")).isTrue();
    }

    @Test
    void aNodeIsCutOffOnceHalfOfTheVotersHaveNoReportAndAreSilent() {
        reports("b", ReplicaReport.newBuilder());
        assertThat(replicas().isCutOff("a", _ -> true)).isFalse();

        responses.remove("b");
        assertThat(replicas().isCutOff("a", "c"::equals)).isFalse();
        assertThat(replicas().isCutOff("a", _ -> true)).isTrue();

        partition = partition.toBuilder().removeReplicas(2).build();
        assertThat(replicas().isCutOff("a", _ -> true)).isTrue();
        partition = partition.toBuilder().removeReplicas(1).build();
        assertThat(replicas().isCutOff("a", _ -> true)).isFalse();
    }

    @Test
    void aLeavingReplicaInSyncStandsInForTheJoiningOne() {
        List.of("a", "b", "c", "d").forEach(node -> reports(node, open(5)));
        partition =
                Assignments.with(partition, "a", replica -> replica.setIsLeaving(true)).toBuilder()
                        .addReplicas(
                                ReplicaEntry.newBuilder()
                                        .setNode("d")
                                        .setPhase(Phase.PHASE_JOINING))
                        .build();
        assertThat(replicas().missing()).isZero();

        responses.remove("a");
        assertThat(replicas().missing()).isOne();

        reports("a", open(5));
        partition =
                Assignments.with(partition, "d", replica -> replica.setPhase(Phase.PHASE_VOTER));
        assertThat(replicas().missing()).as("with four in sync").isZero();

        responses.remove("b");
        assertThat(replicas().missing()).as("with one of four voters down").isOne();
    }
}
