package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.consensus.CommandLog;
import proglog.storage.SegmentedLog;

/// The log has five entries, and none of them is in memory.
final class EntryReaderTest {

    private final RaftLog log;
    private final List<WatchedCursor> cursors = new ArrayList<>();

    EntryReaderTest(@TempDir Path directory) {
        log = Logs.open(directory);
        Logs.append(log, 1, 5);
        log.tail().clear(6);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void readsConsecutiveEntriesWithOneCursorAndClosesIt() {
        try (EntryReader reader = new EntryReader(log, 1, this::follow)) {
            for (long index = 1; index <= 5; index++) {
                assertThat(reader.next()).isEqualTo(log.read(index));
            }
        }

        assertThat(cursors).extracting(cursor -> cursor.isClosed).containsExactly(true);
    }

    @Test
    void replacesItsCursorAfterAnEntryFromMemory() {
        log.tail().add(log.entry(2));
        try (EntryReader reader = new EntryReader(log, 1, this::follow)) {
            for (long index = 1; index <= 3; index++) {
                assertThat(reader.next()).isEqualTo(log.read(index));
            }

            assertThat(cursors).extracting(cursor -> cursor.isClosed).containsExactly(true, false);
        }
    }

    @Test
    void anInterruptFailsTheReadAndStaysSet() {
        try (EntryReader reader = new EntryReader(log, 1, this::follow)) {
            var _ = reader.next();
            cursors.getFirst().isInterrupted = true;

            assertThatThrownBy(reader::next)
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessage("interrupted while reading entry 2");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void readsTheSameEntriesWithTheCallersMemory() {
        try (CommandLog.Entries entries = log.from(2, ByteBuffer::allocate)) {
            assertThat(entries.next()).isEqualTo(log.read(2));
            assertThat(entries.next()).isEqualTo(log.read(3));
        }
    }

    @Test
    void aReaderMakesTheFollowerCountAsRead() {
        becomeUnread();

        try (CommandLog.Entries entries = log.from(1)) {
            var _ = entries.next();
        }

        assertThat(isUnread()).isFalse();
    }

    @Test
    void aSingleReadMakesTheFollowerCountAsRead() {
        becomeUnread();

        var _ = log.read(1);

        assertThat(isUnread()).isFalse();
    }

    private void becomeUnread() {
        for (int i = 0; i < ReadActivity.UNREAD_ENTRIES; i++) {
            log.readActivity().applied(0);
        }
        assertThat(isUnread()).isTrue();
    }

    private boolean isUnread() {
        var response = AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();
        return ReadActivity.isUnread(log.readActivity().mark(response, ReadActivity.UNREAD_NANOS));
    }

    private LogCursor follow(SegmentedLog files, long index) {
        cursors.add(new WatchedCursor(files.follow(index)));
        return cursors.getLast();
    }

    private static final class WatchedCursor implements LogCursor {

        private final LogCursor cursor;
        boolean isInterrupted;
        boolean isClosed;

        WatchedCursor(LogCursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public LogRecord next() throws InterruptedException {
            if (isInterrupted) {
                throw new InterruptedException();
            }
            return cursor.next();
        }

        @Override
        public boolean isReady() {
            return cursor.isReady();
        }

        @Override
        public void close() {
            isClosed = true;
            cursor.close();
        }
    }
}
