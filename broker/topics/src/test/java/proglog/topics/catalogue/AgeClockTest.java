package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.StoppedClock;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Registry;

final class AgeClockTest {

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Duration WEEK = Duration.ofDays(7);

    // The backup is of day 100, and the new cluster starts on day 130.
    private static final AgeClock STOPPED = AgeClock.RUNNING.stopped(100 * DAY);
    private static final AgeClock RESTORED = STOPPED.started(130 * DAY);

    // The first day on which what was written on the day `written` is older than a week.
    private static long expiry(AgeClock clock, long written, long from) {
        long day = from;
        while (day - written <= clock.limit(WEEK, day * DAY).toDays()) {
            day++;
        }
        return day;
    }

    @Test
    void theTimeOnTheShelfCountsTowardsNoAge() {
        assertThat(expiry(AgeClock.RUNNING, 98, 100)).isEqualTo(106);
        assertThat(expiry(RESTORED, 98, 130)).isEqualTo(136);
        assertThat(expiry(RESTORED, 132, 132)).isEqualTo(140);
        assertThat(expiry(RESTORED, 110, 130)).as("a commit after the last append").isEqualTo(137);
    }

    @Test
    void whatWasDueInTheBackupWaitsForADayFromTheFirstStart() {
        assertThat(STOPPED.isHeld(10_000 * DAY)).isTrue();
        assertThat(expiry(RESTORED, 1, 130)).isEqualTo(131);
        assertThat(RESTORED.isHeld(131 * DAY - 1)).isTrue();
        assertThat(RESTORED.started(140 * DAY)).as("a restart").isEqualTo(RESTORED);
    }

    @Test
    void aReleaseEndsTheHoldButNotThePause() {
        AgeClock released = RESTORED.heldFor(Duration.ZERO, 130 * DAY);

        assertThat(released.heldUntil(130 * DAY - 1)).isEmpty();
        assertThat(expiry(released, 1, 130)).isEqualTo(130);
        assertThat(expiry(released, 98, 130)).isEqualTo(136);
        assertThat(expiry(RESTORED.heldFor(WEEK, 131 * DAY), 98, 130)).isEqualTo(138);
    }

    @Test
    void thePausesOfSeveralRestoresAddUp() {
        AgeClock twice = RESTORED.stopped(132 * DAY).started(200 * DAY);
        AgeClock withoutAppends = RESTORED.stopped(100 * DAY).started(200 * DAY);

        assertThat(expiry(twice, 98, 200)).isEqualTo(204);
        assertThat(expiry(withoutAppends, 98, 200)).isEqualTo(206);
        assertThat(twice.nextChange(WEEK, 202 * DAY)).contains(Instant.ofEpochMilli(205 * DAY));
        assertThat(twice.nextChange(WEEK, 205 * DAY)).contains(Instant.ofEpochMilli(207 * DAY));
        assertThat(twice.nextChange(WEEK, 207 * DAY)).isEmpty();
    }

    @Test
    void anAgeThatEndsBeforeThePauseIsNotLengthened() {
        assertThat(RESTORED.limit(WEEK, 100 * DAY, 132 * DAY)).isEqualTo(WEEK);
        assertThat(AgeClock.RUNNING.limit(WEEK, 108 * DAY, 100 * DAY))
                .as("the last append is eight days ahead of the cluster")
                .hasDays(15);
        assertThat(RESTORED.limit(WEEK, 132 * DAY, 132 * DAY)).hasDays(37);
    }

    @Test
    void aPolicyKeepsItsSizeLimitAndItsMissingLimits() {
        PartitionEntry partition = LoneReplica.compacted().setRetainBytes(5).build();
        CleanupPolicy chosen = CleanupPolicy.of(partition, 1 << 20);

        CleanupPolicy held = chosen.by(RESTORED, 130 * DAY);

        assertThat(held.retainBytes()).isEqualTo(5);
        assertThat(held.retainAge()).isEqualTo(SegmentedLogConfig.FOREVER);
        assertThat(held.minLag()).isZero();
        assertThat(held.longestDirt()).isEqualTo(chosen.longestDirt());
        assertThat(chosen.nextChange(RESTORED, 130 * DAY))
                .contains(Instant.ofEpochMilli(131 * DAY));
        assertThat(chosen.by(RESTORED, 131 * DAY)).isEqualTo(chosen);
    }

    @Test
    void theCatalogueKeepsTheClockInItsSnapshotAndStopsAnOlderNode() throws IOException {
        Catalogue catalogue = new Catalogue(() -> {});
        Bytes command = StoppedClock.command();
        catalogue.apply(9, CommandKind.content(command));
        Catalogue restarted = new Catalogue(() -> {});

        restarted.restore(catalogue.snapshot());

        assertThat(restarted.ageClock().isStopped()).isTrue();
        assertThat(command.byteAt(0)).isEqualTo((byte) 14);
        assertThat(restarted.snapshot().get((byte) 14)).isNotEmpty();
    }

    @Test
    void aChangeOfTheRegistryReplacesTheClock() {
        Registry before = Registry.newBuilder().setAgeClock(RESTORED.state()).build();
        AgeClock released = RESTORED.heldFor(Duration.ZERO, 130 * DAY);
        Registry wanted = before.toBuilder().setAgeClock(released.state()).build();

        Registry after = RegistryChanges.after(before, RegistryChanges.between(before, wanted), 3);

        assertThat(after.getAgeClock()).isEqualTo(released.state());
    }
}
