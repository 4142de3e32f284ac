package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.OutcomeUnknownException;
import proglog.topics.v1.RebalanceResponse;

final class RebalanceWarningsTest {

    private static RebalanceWarnings inZones(String... zones) {
        RebalanceResponse.Builder plan = RebalanceResponse.newBuilder();
        for (int i = 0; i < zones.length; i++) {
            plan.addNodesBuilder().setName("n" + i).setZone(zones[i]);
        }
        return new RebalanceWarnings(plan.build());
    }

    @Test
    void aClusterWithAPartitionInTooFewZonesIsNotBalanced() {
        RebalanceWarnings fine = inZones("a", "a", "b", "c");
        var lacking =
                new RebalanceWarnings(fine.plan().toBuilder().addLackingZones("orders").build());

        assertThat(fine.shortfalls()).isEmpty();
        assertThatThrownBy(lacking::requireBalanced)
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContainingAll("too few zones: 1", "'orders'", "max-log-copies");
    }

    @Test
    void warnsOnlyOfAZoneWhoseLossLeavesFewerThanThree() {
        List<String> last = List.of("n3");

        assertThat(inZones("a", "a", "b", "c").lostZone(last).orElseThrow())
                .startsWith("without n3, only two zones are left");
        assertThat(inZones("a", "b", "c", "c").lostZone(last)).isEmpty();
        assertThat(inZones("a", "b", "c", "d").lostZone(last)).isEmpty();
        assertThat(inZones("a", "a", "b", "b").lostZone(last)).isEmpty();
        assertThat(inZones("", "", "", "").lostZone(last)).isEmpty();
    }

    @Test
    void namesANodeWithoutRoomAndTheLastZone() {
        RebalanceResponse.Builder plan = inZones("a", "b").plan().toBuilder();
        plan.getNodesBuilder(1).setLacksRoom(true);
        RebalanceWarnings warnings = new RebalanceWarnings(plan.build());

        assertThat(warnings.shortfalls()).singleElement().asString().startsWith("n1 has no room");
        assertThat(warnings.lostZone(List.of("n0")).orElseThrow()).contains("only one zone is");
        assertThat(inZones("", "", "").lostZone(List.of("n0"))).isPresent();
    }

    @Test
    void warnsOfANodeWithoutAZoneOnlyIfItStaysAmongNodesWithOne() {
        assertThat(inZones("a", "b", "c", "").all(List.of()))
                .singleElement()
                .asString()
                .startsWith("the setting zone is missing on n3;");
        assertThat(inZones("a", "b", "c", "").all(List.of("n3"))).isEmpty();
        assertThat(inZones("", "", "").all(List.of())).isEmpty();
    }
}
