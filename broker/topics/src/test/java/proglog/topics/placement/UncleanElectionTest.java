package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.cluster.Risks;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// A case lists the replicas on the nodes `a`, `b` and so on, each with its phase and its state. A
/// number is the end of an open replica.
final class UncleanElectionTest {

    private static ReplicaSet replicas(String description, int generation) {
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName("t").setGeneration(generation);
        Map<String, NodeReport> reports = new HashMap<>();
        for (String replica : description.split(" ", -1)) {
            String[] parts = replica.split(":", -1);
            String node = Character.toString('a' + partition.getReplicasCount());
            partition
                    .addReplicasBuilder()
                    .setNode(node)
                    .setTicket(7)
                    .setPhase(Phase.valueOf("PHASE_" + parts[0]));
            if (!parts[1].equals("down")) {
                String group = Assignments.group(partition.build());
                reports.put(
                        node, NodeReport.newBuilder().putReplicas(group, report(parts[1])).build());
            }
        }
        return new ReplicaSet(partition.build(), node -> Optional.ofNullable(reports.get(node)));
    }

    private static ReplicaReport report(String state) {
        ReplicaReport.Builder report = ReplicaReport.newBuilder();
        return (switch (state) {
                    case "closed" -> report;
                    case "corrupt" -> report.setProblem("its files are corrupt");
                    case "lost" -> report.setProblem(ReplicaSet.LOST_FILES);
                    case "bare" -> report.setProblem(ReplicaSet.NO_FILES + ": copy some");
                    case "leads" -> report.setIsOpen(true).setLeads(true);
                    default ->
                            report.setIsOpen(true)
                                    .setNext(Long.parseLong(state))
                                    .setLastIndex(Long.parseLong(state));
                })
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "VOTER:down VOTER:5 VOTER:down,              b, false",
        "VOTER:5 VOTER:7 VOTER:down FENCED:closed,   b, false",
        "VOTER:5 VOTER:down VOTER:down JOINING:7,    d, false",
        "JOINING:5 VOTER:5 VOTER:corrupt VOTER:down, b, false",
        "VOTER:down VOTER:down FOUNDER:0,            c, true",
        "VOTER:down FENCED:closed VOTER:down,        b, true",
        "VOTER:down VOTER:lost,                      b, true",
        "SEED:bare,                                  a, true"
    })
    void goesOnFromTheLongestReplicaAsTheDescriptionAdvises(
            String before, String seed, boolean isEmpty) {
        ReplicaSet replicas = replicas(before, 1);

        PartitionEntry after = new UncleanElection(replicas).recovered(1);

        assertThat(after.getGeneration()).isEqualTo(2);
        assertThat(after.getReplicasList())
                .containsExactly(
                        ReplicaEntry.newBuilder()
                                .setNode(seed)
                                .setPhase(Phase.PHASE_SEED)
                                .setMayBeEmpty(isEmpty)
                                .build());
        assertThat(new Risks(replicas, List.of("a", "b", "c", "d"), Map.of()).all().values())
                .anyMatch(risk -> risk.contains("proglog log recover"));
    }

    @ParameterizedTest
    @CsvSource({
        "VOTER:leads VOTER:down VOTER:down,      still has a leader",
        "VOTER:5 VOTER:3 VOTER:down,             stop b",
        "FENCED:closed FOUNDER:0 FOUNDER:5,      stop b",
        "VOTER:5 VOTER:closed VOTER:down,        on b is being opened",
        "VOTER:down VOTER:down VOTER:down,       delete the topic",
        "SEED:down,                              delete the topic",
        "VOTER:corrupt,                          move its directory logs/0000000000000000 away",
        "VOTER:down FENCED:closed VOTER:corrupt, on c may have records"
    })
    void aRejectionNamesTheWayOut(String before, String advice) {
        var election = new UncleanElection(replicas(before, 1));

        assertThatThrownBy(() -> election.recovered(1)).hasMessageContaining(advice);
    }

    @Test
    void aRepeatedCallChangesNothing() {
        for (ReplicaSet replicas :
                List.of(
                        replicas("SEED:closed", 1),
                        replicas("VOTER:leads", 1),
                        replicas("VOTER:leads FENCED:closed", 2))) {
            assertThat(new UncleanElection(replicas).recovered(1)).isEqualTo(replicas.partition());
        }
    }
}
