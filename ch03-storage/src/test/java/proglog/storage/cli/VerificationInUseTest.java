package proglog.storage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Bytes;
import proglog.storage.FaultyDisk;
import proglog.storage.LogFixture;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.ThreeSegments;

/// Whatever the process with the open log does during a verification, a sound log is whole.
final class VerificationInUseTest {

    private static final Bytes VALUE = Bytes.wrap(new byte[1000]);
    private static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withSegments(1024 * 1024, 64 * 1024);

    @TempDir private Path folder;

    record Change(String name, Consumer<SegmentedLog> action) {

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Change> changes() {
        return List.of(
                new Change("appends", log -> append(log, 3)),
                new Change("a new segment", SegmentedLog::roll),
                new Change("closing", SegmentedLog::close),
                new Change("retention", log -> log.truncatePrefix(4)),
                new Change("a reset", log -> log.reset(2)),
                new Change(
                        "other records from the first segment on",
                        log -> {
                            log.truncateSuffix(1);
                            append(log, 2);
                            log.roll();
                            append(log, 1);
                            log.roll();
                        }));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeBeforeAnyAccessToAFileIsNoDamage(Change change) throws IOException {
        for (int step = 0; ; step++) {
            Path directory = folder.resolve("step-" + step);
            AtomicInteger left = new AtomicInteger(step);
            try (SegmentedLog log = write(directory)) {
                Verification verification =
                        verify(directory, left, () -> change.action().accept(log));

                assertThat(verification.verdict())
                        .as("step %s: %s", step, verification.findings())
                        .isEqualTo(Verification.Verdict.WHOLE);
            }
            if (left.get() >= 0) {
                assertThat(step).isGreaterThan(10);
                return;
            }
        }
    }

    @Test
    void damageIsFoundWhileRecordsAreAppended() throws IOException {
        Path directory = folder.resolve("log");
        try (SegmentedLog log = write(directory)) {
            ThreeSegments files = new ThreeSegments(directory);
            files.flip(files.store(4), 5000);

            Verification verification =
                    verify(directory, new AtomicInteger(20), () -> append(log, 3));

            assertThat(verification.verdict()).isEqualTo(Verification.Verdict.DAMAGED);
        }
    }

    /// Runs `change` when `left` accesses to files have been made.
    private static Verification verify(Path directory, AtomicInteger left, Runnable change)
            throws IOException {
        FaultyDisk disk = new FaultyDisk();
        disk.breakWith((_, _, _) -> {
            if (left.getAndDecrement() == 0) {
                change.run();
            }
        });
        // The command runs in another process, whose open files the log cannot close. Under another
        // name, they do not count as this process's in OpenFiles either.
        Path seen = Files.createSymbolicLink(Path.of(directory + ".seen"), directory);
        return Verification.of(disk, seen, Verification.ALL, new LogVisitor() {});
    }

    /// Three segments; the last one ends with zeros.
    private static SegmentedLog write(Path directory) {
        SegmentedLog log = LogFixture.open(FaultyDisk.volatileDisk(), directory, CONFIG);
        for (int i = 0; i < 2; i++) {
            append(log, 2);
            log.roll();
        }
        append(log, 20);
        return log;
    }

    private static void append(SegmentedLog log, int count) {
        for (int i = 0; i < count; i++) {
            log.append(VALUE);
        }
    }
}
