package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;

/// Which appends a disk of 64 MiB takes. Its margin is 2 MiB, and its reserve 4.
final class DiskAdmissionTest {

    private static final long MIB = 1 << 20;
    private static final long BLOCK = 4096;

    private final File reserve;
    private final DiskSpace disk;
    private final DiskAdmission admission = new DiskAdmission();
    private long used; // without the reserve

    DiskAdmissionTest(@TempDir Path data) {
        this.reserve = data.resolve("reserve").toFile();
        this.disk = new DiskSpace(data, this::usable, 64 * MIB);
        admission.heed(disk);
    }

    private long usable() {
        return 64 * MIB - used - reserve.length();
    }

    private boolean admits(long bytes, boolean isOfDefaultLog) {
        return !admission
                .admit(bytes, isOfDefaultLog, () -> CompletableFuture.completedFuture(1))
                .isCompletedExceptionally();
    }

    @Test
    void aNodeWithoutPartitionsKeepsNothingBack() {
        used = 64 * MIB;

        assertThat(admits(MIB, true)).isTrue();
        assertThat(disk.obstacle()).isEmpty();
        assertThat(reserve).doesNotExist();
    }

    @Test
    void countsAppendsInFlight() {
        disk.keep();
        used = 55 * MIB;
        CompletableFuture<Integer> first = new CompletableFuture<>();

        assertThat(admission.admit(2 * MIB, false, () -> first)).isSameAs(first);
        assertThat(admits(2 * MIB, true)).isFalse();
        assertThat(admits(MIB, true)).isTrue();

        first.complete(1);
        assertThat(admits(2 * MIB, true)).isTrue();
    }

    @Test
    void aFollowerGoesOnALittleLongerThanALeader() {
        disk.keep();
        used = 58 * MIB;

        assertThat(admits(1, false)).isFalse();
        assertThat(disk.obstacle().orElseThrow()).contains("6 MiB", "delete a topic");
        assertThat(disk.rejection(MIB)).isEmpty();
        assertThat(disk.rejection(MIB + 1)).isPresent();
    }

    @Test
    void noAppendGetsTheReleasedReserveAndItComesBack() {
        disk.keep();
        used = 60 * MIB;
        for (int part = 0; part < 4; part++) {
            disk.release();
        }
        disk.keep();
        assertThat(usable()).isEqualTo(4 * MIB);
        assertThat(admits(1, true)).isFalse();

        used = 30 * MIB;
        disk.keep();

        assertThat(reserve).hasSize(DiskSpace.RESERVE_BYTES);
        assertThat(admits(MIB, true)).isTrue();
    }

    // Writes as a replica does, and returns how much it could write.
    private long writeAll(LongFunction<Optional<String>> rejection) {
        long before = used;
        while (rejection.apply(BLOCK).isEmpty()) {
            assertThat(usable()).isGreaterThanOrEqualTo(BLOCK);
            used += BLOCK;
        }
        return used - before;
    }

    @Test
    void afterAnotherProgramRecordsOnTheirWayAndThenOtherEntriesGetAPartOfTheReserve() {
        disk.keep();
        used = 60 * MIB;

        assertThat(writeAll(disk::rejection)).isEqualTo(MIB);
        assertThat(writeAll(disk::rejectionWithoutRecords)).isEqualTo(MIB);
        assertThat(usable() + reserve.length()).as("for the catalogue").isEqualTo(2 * MIB);
        assertThat(admits(1, false)).isFalse();
    }

    @Test
    void recordsOverdrawOnceEachTimeThatTheDiskFills() {
        for (int time = 0; time < 2; time++) {
            used = 58 * MIB;
            disk.keep();

            assertThat(writeAll(disk::rejection)).isEqualTo(2 * MIB);
        }
    }

    private boolean admitsTo(String... voters) {
        return !admission
                .admitToPartition(
                        1,
                        () ->
                                Stream.of(voters)
                                        .map(one -> new ClusterNode(one, "h:1", "h:2"))
                                        .toList(),
                        () -> CompletableFuture.completedFuture(1))
                .isCompletedExceptionally();
    }

    @Test
    void aPartitionTakesNothingThatWouldWaitForAFullFollower() {
        admission.nodesHave(Map.of("a", MIB, "b", MIB, "full", 0L, "full-too", 0L));

        assertThat(admitsTo("a", "b", "full")).isTrue();
        assertThat(admitsTo("a", "full", "full-too")).isFalse();
        assertThat(admitsTo("a", "full", "down")).isFalse();
        assertThat(admitsTo("a", "down", "down-too")).as("no disk is the cause").isTrue();
    }

    @Test
    void theDefaultLogTakesNoMoreThanAMajorityHasRoomFor() {
        disk.keep();

        admission.majorityHas(4 * MIB);
        assertThat(admits(5 * MIB, true)).isFalse();
        assertThat(admits(2 * MIB, true)).isTrue();
        assertThat(admits(1, true)).isFalse();

        admission.majorityHas(0);
        assertThat(admits(1, true)).isFalse();
        assertThat(admits(1, false)).isTrue();
    }
}
