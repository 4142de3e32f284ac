package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.LogUnavailableException;

/// What the replicated logs of later chapters ask of the segments.
final class SegmentChangesTest {

    @TempDir private Path directory;

    private SegmentedLog threeSegments() {
        return SegmentedLog.open(ThreeSegments.write(directory).directory(), ThreeSegments.CONFIG);
    }

    @Test
    void aNewSizeAppliesToTheActiveSegment() {
        try (SegmentedLog log = threeSegments()) {
            log.resizeSegments(10_000);

            LogFixture.append(log, "a", "b", "c", "d", "e");

            assertThat(log.segments()).hasSize(3);
        }
    }

    @Test
    void aRecordWasWrittenByTheOldestChangeOfItsOrALaterStore() throws IOException {
        try (SegmentedLog log = threeSegments()) {
            Files.setLastModifiedTime(LogFixture.store(directory, 0), FileTime.fromMillis(1000));
            Files.setLastModifiedTime(LogFixture.store(directory, 3), FileTime.fromMillis(3000));
            Files.setLastModifiedTime(LogFixture.store(directory, 6), FileTime.fromMillis(2000));

            assertThat(log.writtenBy(2)).isEqualTo(Instant.ofEpochMilli(1000));
            assertThat(log.writtenBy(3)).isEqualTo(Instant.ofEpochMilli(2000));
        }
    }

    @Test
    void aClosedLogRejectsEveryCall() {
        SegmentedLog log = threeSegments();

        log.close();

        assertThat(
                        List.<ThrowingCallable>of(
                                log::segments,
                                () -> log.writtenBy(0),
                                () -> log.tail(0),
                                () -> log.readStart(0, 1),
                                () -> log.offsetAt(Instant.EPOCH),
                                () ->
                                        log.copyTo(
                                                Channels.newChannel(
                                                        OutputStream.nullOutputStream()))))
                .allSatisfy(call ->
                        assertThatThrownBy(call)
                                .isInstanceOf(LogUnavailableException.class)
                                .hasMessage(LogUnavailableException.closed().getMessage()));
    }
}
