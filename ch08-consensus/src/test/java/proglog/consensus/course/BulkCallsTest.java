package proglog.consensus.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.VoterSet;

final class BulkCallsTest {

    private final BulkCalls calls = new BulkCalls();

    @Test
    void dropsARepetitionUntilTheFirstCallHasEnded() {
        Runnable ended = calls.admit("b", entry(1)).orElseThrow();

        assertThat(calls.admit("b", entry(1))).isEmpty();
        assertThat(calls.admit("c", entry(1))).isPresent();
        assertThat(calls.admit("b", new AppendEntries(1, "a", 0, 0, List.of(), 0, 0))).isPresent();
        ended.run();
        assertThat(calls.admit("b", entry(1))).isPresent();
    }

    @Test
    void letsALeaderPipelineUpToALimit() {
        Runnable firstEnded = calls.admit("b", entry(1)).orElseThrow();
        for (int index = 2; index <= BulkCalls.MOST; index++) {
            assertThat(calls.admit("b", entry(index))).isPresent();
        }

        assertThat(calls.admit("b", entry(BulkCalls.MOST + 1))).isEmpty();
        firstEnded.run();
        assertThat(calls.admit("b", entry(BulkCalls.MOST + 2))).isEmpty();
        assertThat(calls.admit("b", entry(BulkCalls.MOST + 1))).isPresent();
    }

    @Test
    void letsAChunkFollowOnlyTheChunkBeforeIt() {
        assertThat(calls.admit("b", chunk(0))).isPresent();

        assertThat(calls.admit("b", entry(3))).isEmpty();
        assertThat(calls.admit("b", chunk(0))).isEmpty();
        assertThat(calls.admit("b", chunk(2))).isPresent();
    }

    private static Message chunk(int offset) {
        return new InstallSnapshot(1, "a", 5, 1, VoterSet.NONE, offset, Bytes.utf8("ab"), false, 0);
    }

    private static Message entry(long index) {
        var entry = new LogEntry(index, 1, new LogEntry.Blank());
        return new AppendEntries(1, "a", index - 1, 1, List.of(entry), 0, 0);
    }
}
