package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.storage.FaultyDisk.Operation;

/// When appended records are synced.
final class SyncPolicyTest {

    private static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withSegments(1000, 3 * Index.ENTRY_BYTES);

    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final AtomicInteger syncs = new AtomicInteger();
    private final Path directory;

    SyncPolicyTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void showsNoRecordBeforeItIsSynced() throws Exception {
        try (SegmentedLog log = open(CONFIG);
                LogCursor cursor = log.follow(0)) {
            HeldSync sync = HeldSync.on(disk);
            try (var writer = sync.enter(() -> log.append(Bytes.utf8("a")));
                    var follower = Background.start(cursor::next)) {
                assertThat(log.offsets().isEmpty())
                        .withFailMessage("readers see a record while its sync still runs")
                        .isTrue();
                follower.awaitBlocked();
                assertThatThrownBy(() -> log.read(0)).isInstanceOf(OffsetOutOfRangeException.class);
                assertThat(cursor.isReady()).as("a cursor has a record before its sync").isFalse();

                sync.succeed();

                assertThat(writer.result()).isZero();
                assertThat(follower.result().value()).isEqualTo(Bytes.utf8("a"));
            }
        }
    }

    @Test
    void letsWaitingAppendsShareASync() throws Exception {
        try (SegmentedLog log = open(CONFIG)) {
            HeldSync sync = HeldSync.on(disk);
            try (var first = sync.enter(() -> log.append(Bytes.utf8("a")))) {
                var second = Background.start(() -> log.append(Bytes.utf8("b")));
                var third = Background.start(() -> log.append(Bytes.utf8("c")));
                second.awaitBlocked();
                third.awaitBlocked();
                sync.succeed();
                first.result();
                assertThat(second.result() + third.result()).isEqualTo(1 + 2);
            }
            assertThat(sync.syncs())
                    .as("one for the first append, one for the two others")
                    .isEqualTo(2);
        }
    }

    @Test
    void syncsAtAnIntervalWithoutAnAppend() {
        countSyncs();
        try (SegmentedLog log = open(CONFIG.withSyncInterval(Duration.ofMillis(2)))) {
            int before = syncs.get();
            LogFixture.append(log, "a");
            assertThat(log.read(0).value()).isEqualTo(Bytes.utf8("a"));

            Background.until(() -> syncs.get() > before);
        }
    }

    @Test
    void refusesWritesAfterAFailedBackgroundSync() {
        try (SegmentedLog log = open(CONFIG.withSyncInterval(Duration.ofMillis(2)))) {
            LogFixture.append(log, "a");
            disk.fail(Operation.FORCE, "Input/output error");

            Background.until(() -> {
                try {
                    LogFixture.append(log, "b");
                    return false;
                } catch (LogUnavailableException e) {
                    return e.toString().contains("a sync failed (Input/output error)");
                }
            });
            assertThat(log.read(0).value()).isEqualTo(Bytes.utf8("a"));
            disk.heal();
        }
    }

    @Test
    void syncsWhenASegmentIsFullAndWhenTheLogIsClosed() {
        countSyncs();
        try (SegmentedLog log = open(CONFIG.withSync(SyncPolicy.ROLL))) {
            int before = syncs.get();
            LogFixture.append(log, "a", "b", "c");
            assertThat(syncs).hasValue(before);

            LogFixture.append(log, "d");
            int rolled = syncs.get();
            assertThat(rolled).isGreaterThan(before);
            LogFixture.append(log, "e", "f");
            assertThat(syncs).hasValue(rolled);
            log.sync();
            assertThat(syncs).as("by the call").hasValue(rolled + 1);
            log.sync();
            assertThat(syncs).as("nothing to sync").hasValue(rolled + 1);
            LogFixture.append(log, "g");
            assertThat(log.segments()).hasSize(3);
        }
        int closed = syncs.get();
        assertThat(closed).isPositive();
    }

    @Test
    void syncsEveryAppend() {
        countSyncs();
        try (SegmentedLog log = open(CONFIG)) {
            for (int i = 0; i < 3; i++) {
                int before = syncs.get();
                LogFixture.append(log, "value " + i);
                assertThat(syncs).as("one sync for each append").hasValue(before + 1);
            }
        }
    }

    private void countSyncs() {
        disk.breakWith((operation, _, _) -> {
            if (operation == Operation.FORCE) {
                syncs.incrementAndGet();
            }
        });
    }

    private SegmentedLog open(SegmentedLogConfig config) {
        return SegmentedLog.open(
                disk, directory, config, InstantSource.system(), StorageListener.NONE);
    }
}
