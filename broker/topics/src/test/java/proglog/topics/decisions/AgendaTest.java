package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.topics.decisions.Step.Lane;

final class AgendaTest {

    private static final long MILLI = 1_000_000;

    private final Lanes lanes = new Lanes(1);
    private final Agenda agenda = new Agenda(lanes);

    private void open(int replicas) {
        LongStream.range(0, replicas).forEach(id -> agenda.update(id, true, true, false));
        lanes.offer(Lane.FILES, 0, new Step.Close(), Urgency.NONE);
    }

    @Test
    void aPartitionInUsePassesTheOthersAndThoseKeepTheirPlaces() {
        LongStream.range(0, 100).forEach(id -> agenda.markDirty(id, false));
        assertThat(agenda.takeBatch(0)).hasSize(Agenda.BATCH_SIZE).startsWith(0L, 1L);

        agenda.markDirty(64, false);
        agenda.markDirty(99, true);
        agenda.markDirty(99, false);

        assertThat(agenda.nextNanos()).isZero();
        assertThat(agenda.takeBatch(0)).startsWith(99L, 64L, 65L).endsWith(98L);
        assertThat(agenda.nextNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void onlyTheLatestAlarmOfAPartitionCountsAndOnlyOnce() {
        agenda.setAlarm(1, 10);
        agenda.setAlarm(1, 30);
        agenda.setAlarm(2, 20);
        agenda.setAlarm(3, 5);
        agenda.cancelAlarm(3);

        assertThat(agenda.nextNanos()).isEqualTo(20);
        assertThat(agenda.takeExpiredAlarms(29)).containsExactly(2L);
        assertThat(agenda.takeExpiredAlarms(30)).containsExactly(1L);
        assertThat(agenda.takeExpiredAlarms(99)).isEmpty();
    }

    @Test
    void aFewReplicasWaitForNoBatch() {
        open(8);
        agenda.requestAnnouncement(false);
        agenda.markDirty(1, false);
        assertThat(agenda.takeAnnouncement()).isTrue();
        assertThat(agenda.takeAnnouncement()).isFalse();
        assertThat(agenda.takeBatch(0)).containsExactly(1L);

        agenda.markDirty(1, false);

        assertThat(agenda.nextNanos()).isEqualTo(2 * MILLI);
    }

    @Test
    void manyReplicasAreAnnouncedTogetherWhenTheirStepsHaveEnded() {
        open(9);
        agenda.requestAnnouncement(false);
        agenda.markDirty(1, false);
        assertThat(agenda.takeAnnouncement()).isFalse();
        assertThat(agenda.takeBatch(0)).containsExactly(1L);
        agenda.markDirty(1, false);
        assertThat(agenda.takeBatch(99 * MILLI)).isEmpty();
        assertThat(agenda.takeBatch(100 * MILLI)).containsExactly(1L);

        lanes.cancel(Lane.FILES, 0);

        assertThat(agenda.nextNanos()).isZero();
        assertThat(agenda.takeAnnouncement()).isTrue();
    }

    @Test
    void aPartitionInUseIsAnnouncedAtOnceAndPolledTwiceASecond() {
        open(1000);
        agenda.requestAnnouncement(true);

        assertThat(agenda.takeAnnouncement()).isTrue();
        assertThat(agenda.period(Urgency.IN_USE)).hasMillis(500);
        assertThat(agenda.period(Urgency.ASKED)).hasMillis(1500);
    }
}
