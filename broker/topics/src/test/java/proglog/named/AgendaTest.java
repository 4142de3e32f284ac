package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.named.v1.LogState;

final class AgendaTest {

    private final Agenda agenda = new Agenda();

    @Test
    void anEventDuringALookKeepsThePartitionAwake() {
        agenda.add(1);
        agenda.add(2);
        assertThat(agenda.take().changed()).containsExactly(1L, 2L);

        agenda.add(2);
        agenda.forget(1);
        agenda.forget(2);

        assertThat(agenda.awake()).containsExactly(2L);
        assertThat(agenda.take().changed()).containsExactly(2L);
    }

    @Test
    void aReportCountsAsHandledOnlyAfterThePassThatHasSeenIt() {
        String group = Assignments.group(LogState.newBuilder().setId(-7).setGeneration(3).build());
        agenda.reported("b", Set.of(group), 100);
        Agenda.Due due = agenda.take();
        agenda.reported("b", Set.of(), 200);
        assertThat(due.changed()).containsExactly(-7L);
        assertThat(agenda.handledNanos("b", 0)).isZero();

        agenda.done(due);

        assertThat(agenda.handledNanos("b", 0)).isEqualTo(100);
    }

    @Test
    void aRecoveryDuringAPassBringsBackAPartitionThatRestsAfterIt() {
        agenda.nodeRecovered();
        agenda.addAfterRecovery(1);
        agenda.forget(1);
        assertThat(agenda.take().changed()).containsExactly(1L);

        agenda.nodeRecovered();
        assertThat(agenda.take().changed()).isEmpty();
    }

    @Test
    void urgencyOnlyGrowsUntilTheReplicaRests() {
        agenda.raise(1, Urgency.IN_USE);
        agenda.raise(1, Urgency.ASKED);
        assertThat(agenda.urgency(1)).isEqualTo(Urgency.IN_USE);

        agenda.forget(1);

        assertThat(agenda.urgency(1)).isEqualTo(Urgency.NONE);
    }

    @Test
    void onlyTheLatestAlarmOfAPartitionCountsAndOnlyOnce() {
        agenda.rest(1, Duration.ZERO);
        agenda.rest(2, Duration.ZERO);
        agenda.rest(2, Duration.ofHours(1));
        agenda.rest(3, Duration.ZERO);
        agenda.forget(3);

        assertThat(agenda.alarmed()).containsExactly(1L);
        assertThat(agenda.alarmed()).isEmpty();
    }
}
