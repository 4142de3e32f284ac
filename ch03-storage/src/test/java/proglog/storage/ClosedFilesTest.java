package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogCursor;

/// A log closes a file before it replaces or truncates it, and its readers do not notice.
final class ClosedFilesTest {

    private static final String FIRST_INDEX = "00000000000000000000.index";

    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final SegmentedLog log;

    ClosedFilesTest(@TempDir Path directory) {
        log =
                SegmentedLog.open(
                        disk,
                        directory,
                        SegmentedLogConfig.defaults(),
                        InstantSource.system(),
                        StorageListener.NONE);
        LogFixture.append(log, "a", "b", "c");
    }

    @AfterEach
    void close() {
        disk.heal();
        log.close();
    }

    @Test
    void aReaderWaitsForATruncation() throws Exception {
        log.roll();
        LogFixture.append(log, "d");
        FutureTask<String> read = readDuring(FaultyDisk.Operation.SYNC_DIRECTORY, "");

        log.truncateSuffix(2);

        assertThat(read.get()).isEqualTo("b");
    }

    @Test
    void aReaderWaitsWhileAFullIndexIsTruncated() throws Exception {
        FutureTask<String> read = readDuring(FaultyDisk.Operation.TRUNCATE, FIRST_INDEX);

        log.roll();

        assertThat(read.get()).isEqualTo("b");
    }

    @Test
    void anIndexThatCouldNotBeTruncatedIsStillRead() {
        disk.breakWith((operation, path, _) -> {
            if (operation == FaultyDisk.Operation.TRUNCATE && path.endsWith(FIRST_INDEX)) {
                throw new IOException("Input/output error");
            }
        });

        log.roll();

        assertThat(LogFixture.contents(log)).containsExactly("a", "b", "c");
    }

    @Test
    void aTruncationClosesTheFileOfAnIdleCursor() throws InterruptedException {
        try (LogCursor cursor = log.follow(0, ByteBuffer::allocate)) {
            assertThat(cursor.next().value()).isEqualTo(Bytes.utf8("a"));

            log.truncateSuffix(2);
            LogFixture.append(log, "new");

            assertThat(disk.openFiles()).as("files of the active segment").isEqualTo(2);
            assertThat(cursor.next().value()).isEqualTo(Bytes.utf8("b"));
            assertThat(cursor.next().value()).isEqualTo(Bytes.utf8("new"));
        }
    }

    @Test
    void closingTheLogClosesTheFileOfAnIdleCursor() throws InterruptedException {
        try (LogCursor cursor = log.follow(0, ByteBuffer::allocate)) {
            var _ = cursor.next();

            log.close();

            assertThat(disk.openFiles()).isZero();
        }
    }

    @Test
    void readersGoOnThroughRollsAndTruncations() throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Void> reader =
                new FutureTask<>(
                        () -> {
                            while (!isOver.get()) {
                                assertThat(log.read(1).value()).isEqualTo(Bytes.utf8("b"));
                            }
                        },
                        null);
        Thread.ofPlatform().start(reader);

        try {
            for (int round = 0; round < 50; round++) {
                log.roll();
                log.truncateSuffix(2);
                LogFixture.append(log, "c");
            }
        } finally {
            isOver.set(true);
        }

        reader.get();
    }

    // The read begins before the first such operation on a path with this ending.
    private FutureTask<String> readDuring(FaultyDisk.Operation wanted, String ending) {
        FutureTask<String> read = new FutureTask<>(() -> log.read(1).value().toUtf8());
        disk.breakWith((operation, path, _) -> {
            if (operation == wanted && path.toString().endsWith(ending)) {
                startAndAwaitStall(read);
            }
        });
        return read;
    }

    private void startAndAwaitStall(Runnable read) {
        disk.heal();
        Thread reader = Thread.ofPlatform().start(read);
        assertThat(
                        Deadline.after(Duration.ofSeconds(30))
                                .poll(
                                        Duration.ofMillis(1),
                                        () -> reader.getState() != Thread.State.RUNNABLE))
                .isTrue();
    }
}
