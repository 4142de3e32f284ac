package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.storage.FaultyDisk.Operation;

/// Appends on a disk that fails.
final class FailingDiskTest {

    private static final String AFTER_A_FAILED_SYNC =
            "after a failed sync the log refuses writes, if it syncs with state.sync";

    private final FaultyDisk disk = new FaultyDisk();
    private final Path directory;
    private final Path copy;

    FailingDiskTest(@TempDir Path directory, @TempDir Path copy) {
        this.directory = directory;
        this.copy = copy;
    }

    @Test
    void refusesWritesAfterAFailedSync() {
        AtomicInteger asked = new AtomicInteger();
        try (SegmentedLog log = open()) {
            LogFixture.append(log, "a");
            disk.breakWith((operation, path, _) -> {
                if (operation == Operation.FORCE && asked.incrementAndGet() == 1) {
                    throw new IOException("Input/output error");
                }
                if (operation == Operation.WRITE && path.toString().endsWith(".store")) {
                    assertThat(asked).as(AFTER_A_FAILED_SYNC).hasValue(0);
                }
            });

            assertThatThrownBy(
                            () -> LogFixture.append(log, "unknown"), "an append whose sync fails")
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessage("written, but the sync failed")
                    .hasRootCauseMessage("Input/output error");
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> LogFixture.append(log, "refused"), AFTER_A_FAILED_SYNC)
                        .isInstanceOf(LogUnavailableException.class)
                        .hasMessageContaining("closed for writing")
                        .hasMessageContaining("a sync failed (Input/output error)");
            }
            assertThatThrownBy(() -> log.truncatePrefix(0)).hasMessageContaining("a sync failed");
            assertThatThrownBy(log::sync).hasMessageContaining("a sync failed");

            assertThat(asked).as("no second sync").hasValue(1);
            assertThat(LogFixture.contents(log)).as("the log can be read").containsExactly("a");
        }
        assertThat(asked).hasValue(1);
        disk.heal();
        try (SegmentedLog log = open()) {
            assertThat(LogFixture.contents(log)).startsWith("a").doesNotContain("refused");
        }
    }

    @Test
    void failsTheWholeGroupWhenItsSyncFails() throws Exception {
        try (SegmentedLog log = open()) {
            HeldSync sync = HeldSync.on(disk);
            try (var first = sync.enter(() -> log.append(Bytes.utf8("a")))) {
                var second =
                        Background.start(() -> catchThrowable(() -> log.append(Bytes.utf8("b"))));
                second.awaitBlocked();
                sync.fail();

                assertThat(first.failure()).isInstanceOf(OutcomeUnknownException.class);
                assertThat(second.result())
                        .withFailMessage("a later append was not refused: " + AFTER_A_FAILED_SYNC)
                        .isInstanceOf(LogUnavailableException.class);
            }
        }
    }

    @Test
    void failsOnlyTheAppendThatFindsTheDiskFull() {
        try (SegmentedLog log = open()) {
            LogFixture.append(log, "a");
            int frame = 56 + 4 + "a value".length();
            for (int space = 0; space < frame; space++) {
                disk.limitSpace(space);

                assertThatThrownBy(() -> LogFixture.append(log, "a value"))
                        .as("%s bytes left", space)
                        .isInstanceOf(LogUnavailableException.class)
                        .hasMessage("nothing was appended: No space left on device");

                assertThat(LogFixture.contents(log)).containsExactly("a");
            }
            disk.heal();
            LogFixture.append(log, "b");
            assertThat(LogFixture.contents(log)).containsExactly("a", "b");
        }
        try (SegmentedLog log = open()) {
            assertThat(LogFixture.contents(log)).containsExactly("a", "b");
        }
    }

    @Test
    void rollsAgainWhenTheDiskWasFull() {
        SegmentedLogConfig config = SegmentedLogConfig.defaults().withSegments(1, 120);
        try (SegmentedLog log = open(config)) {
            LogFixture.append(log, "a");
            for (int space = 0; space < 32; space++) {
                disk.limitSpace(space);
                assertThatThrownBy(() -> LogFixture.append(log, "lost"))
                        .isInstanceOf(LogUnavailableException.class);
            }
            disk.heal();
            LogFixture.append(log, "b");
            assertThat(log.segments()).hasSize(2);
        }
        try (SegmentedLog log = open(config)) {
            assertThat(LogFixture.contents(log)).containsExactly("a", "b");
        }
    }

    @Test
    void appendsToTheOldSegmentAfterAFailedRoll() throws IOException {
        SegmentedLogConfig config = SegmentedLogConfig.defaults().withSegments(100_000, 36);
        Batch large = Batch.of(Bytes.wrap(new byte[5000])); // needs up to three frames
        try (SegmentedLog log = open(config)) {
            LogFixture.append(log, "a");
            Path next = LogFixture.store(directory, 1);
            AtomicInteger failures = new AtomicInteger();
            disk.breakWith((operation, path, _) -> {
                if (operation == Operation.OPEN
                        && path.equals(next)
                        && failures.getAndIncrement() == 0) {
                    throw new IOException("Too many open files");
                }
            });
            assertThatThrownBy(() -> log.append(large, Deadline.never()))
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessage("nothing was appended: Too many open files");

            assertThat(next)
                    .as("the file of a failed roll is deleted: set `unfinished`")
                    .doesNotExist();
            LogFixture.append(log, "b");

            LogFixture.copy(directory, copy);
        }
        try (SegmentedLog killed = SegmentedLog.open(copy, config)) {
            assertThat(LogFixture.contents(killed)).containsExactly("a", "b");
        }
    }

    @Test
    void reportsAnUnknownOutcomeWhenAFailedWriteCannotBeUndone() {
        try (SegmentedLog log = open()) {
            LogFixture.append(log, "a");

            disk.breakWith((operation, _, _) -> {
                if (operation == Operation.WRITE || operation == Operation.TRUNCATE) {

                    throw new IOException("Input/output error");
                }
            });

            assertThatThrownBy(() -> LogFixture.append(log, "b"))
                    .isInstanceOf(OutcomeUnknownException.class);
            disk.heal();
            assertThatThrownBy(() -> LogFixture.append(log, "c"))
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessageContaining("could not be undone");
            assertThat(LogFixture.contents(log)).containsExactly("a");
        }
        try (SegmentedLog log = open()) {
            assertThat(LogFixture.contents(log)).startsWith("a").doesNotContain("c");
        }
    }

    @Test
    void removesAnIncompleteWrite() throws Exception {
        try (SegmentedLog log = open()) {
            HeldSync sync = HeldSync.on(disk);
            try (var first = sync.enter(() -> appendNamed(log, 1, "value a"))) {
                var second = Background.start(() -> appendNamed(log, 2, "value b"));
                second.awaitBlocked();
                var third = Background.start(() -> appendNamed(log, 3, "value c"));
                third.awaitBlocked();
                var fourth = Background.start(() -> appendNamed(log, 4, "value d"));
                fourth.awaitBlocked();
                disk.limitSpace(2 * (56 + 4 + 7)); // two of three frames
                sync.succeed();
                first.result();
                assertThat(second.failure()).isInstanceOf(LogUnavailableException.class);
                assertThat(third.failure()).isInstanceOf(LogUnavailableException.class);
                assertThat(fourth.failure()).isInstanceOf(LogUnavailableException.class);
            }
            disk.heal();
            appendNamed(log, 5, "value e");
            LogFixture.copy(directory, copy);
        }
        try (SegmentedLog killed = SegmentedLog.open(copy, SegmentedLogConfig.defaults())) {
            assertThat(LogFixture.contents(killed)).containsExactly("value a", "value e");
        }
    }

    private SegmentedLog open() {
        return open(SegmentedLogConfig.defaults());
    }

    private SegmentedLog open(SegmentedLogConfig config) {
        return SegmentedLog.open(
                disk, directory, config, InstantSource.system(), StorageListener.NONE);
    }

    private static OffsetRange appendNamed(SegmentedLog log, long sequence, String value) {
        ProducerSequence name = new ProducerSequence(1, sequence);
        return log.append(new Batch(LogFixture.values(List.of(value)), name), Deadline.never());
    }
}
