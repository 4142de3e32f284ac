package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;

/// A journal, and another node's view of it.
final class ReportJournalTest {

    private final ReportView view = new ReportView();
    private ReportJournal journal = new ReportJournal();

    private static ReplicaReport endingAt(long next) {
        return ReplicaReport.newBuilder().setNext(next).build();
    }

    private void put(String group, long next) {
        journal.put(group, () -> endingAt(next));
    }

    private NodeReport response() {
        NodeReport.Builder report = NodeReport.newBuilder();
        journal.addTo(report, view.request(false));
        return report.build();
    }

    private ReportView.Update poll() {
        return view.add(response()).orElseThrow();
    }

    @Test
    void sendsOnlyWhatHasChanged() {
        put("a", 1);
        put("b", 1);
        assertThat(poll().changed()).containsOnly("a", "b");
        put("a", 1);
        assertThat(response().getReplicasMap()).isEmpty();

        put("b", 2);

        assertThat(response().getReplicasMap()).containsOnlyKeys("b");
        assertThat(poll().report().getReplicasMap())
                .isEqualTo(Map.of("a", endingAt(1), "b", endingAt(2)));
    }

    @Test
    void aLateResponseUndoesNothing() {
        put("a", 1);
        NodeReport late = response();
        put("a", 2);
        var _ = poll();

        assertThat(view.add(late).orElseThrow().report().getReplicasMap())
                .containsValue(endingAt(2));
    }

    @Test
    void aRestartedNodeSendsEverythingAndItsLateChangesAreDropped() {
        put("a", 1);
        put("b", 1);
        var _ = poll();
        NodeReport late = response();
        journal = new ReportJournal();
        put("a", 1);

        ReportView.Update update = poll();

        assertThat(update.changed()).containsOnly("b");
        assertThat(update.report().getReplicasMap()).containsOnlyKeys("a");
        assertThat(view.add(late)).isEmpty();
    }

    @Test
    void aNodeOfAnEarlierVersionAlwaysSendsEverything() {
        var _ = view.add(NodeReport.newBuilder().putReplicas("a", endingAt(1)).build());

        var update =
                view.add(NodeReport.newBuilder().putReplicas("b", endingAt(1)).build())
                        .orElseThrow();

        assertThat(update.changed()).containsOnly("a", "b");
        assertThat(update.report().getReplicasMap()).containsOnlyKeys("b");
    }

    // Some polls are so rare that the journal has forgotten removals.
    @Test
    void theViewEqualsTheJournalAfterAnyChanges() {
        Random random = new Random(1);
        Map<String, ReplicaReport> expected = new HashMap<>();
        for (int round = 0; round < 40; round++) {
            for (int change = 1 << random.nextInt(15); change > 0; change--) {
                String group = "g" + random.nextInt(4_000);
                if (random.nextBoolean()) {
                    int next = random.nextInt(3);
                    put(group, next);
                    expected.put(group, endingAt(next));
                } else {
                    journal.remove(group);
                    expected.remove(group);
                }
            }
            assertThat(poll().report().getReplicasMap()).isEqualTo(expected);
        }
    }
}
