package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.observability.LogFailures;
import proglog.observability.Telemetry;

/// The other node has capital letters, which shows where a record was read.
final class ReplicaReadsTest {

    private final RaftLogReader records = new RaftLogReader();
    private final ScriptedConsensus<String> consensus =
            new ScriptedConsensus<>(ScriptedConsensus.SELF, new NoMachine(), true);
    private final CommitLog stopped = new InMemoryLog();
    private final CommitLog other = new InMemoryLog();
    private final ReplicaReads reads =
            new ReplicaReads(
                    records,
                    () -> List.of(stopped, other),
                    new LogFailures(Telemetry.off().meter()));

    @BeforeEach
    void corruptTheSecondRecord() {
        records.attach(consensus);
        stopped.close();
        store(1, Commands.command(batch("a"), 0));
        store(1, Bytes.utf8("corrupt"));
    }

    @Test
    void readsACorruptRecordFromANodeThatHasIt() {
        other.append(batch("A", "B").values());

        assertThat(reads.read(0, Deadline.never()).value().toUtf8()).isEqualTo("a");
        assertThat(reads.read(1, Deadline.never())).isEqualTo(other.read(1));
    }

    @Test
    void reportsTheCorruptionIfNoNodeHasTheRecord() {
        other.close();

        assertThatThrownBy(() -> reads.read(1, Deadline.never()))
                .isInstanceOf(CorruptLogException.class)
                .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(2));
    }

    @Test
    void aCursorFetchesOnlyWhatThisNodeHasCommitted() throws InterruptedException {
        other.append(batch("A", "B", "C", "D", "E").values());
        store(2, Commands.command(batch("c", "d"), 0));

        try (LogCursor cursor = reads.follow(0)) {
            assertThat(next(cursor, 4)).containsExactly("a", "B", "C", "D");
            assertThat(cursor.isReady()).isFalse();
            store(1, Commands.command(batch("e"), 0));
            assertThat(next(cursor, 1)).containsExactly("e");
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 524288", "10000, 1"})
    void aCursorReturnsToThisDiskAfterAboutOneBatch(int fetched, int bytes)
            throws InterruptedException {
        other.append(batch("A", "B").values());
        other.append(Collections.nCopies(fetched + 1, Bytes.utf8("C".repeat(bytes))));
        Batch local = Batch.of(Collections.nCopies(fetched + 1, Bytes.utf8("c")));
        store(local.size(), Commands.command(local, 0));

        try (LogCursor cursor = reads.follow(1)) {
            assertThat(next(cursor, fetched + 2).indexOf("c")).isEqualTo(fetched + 1);
        }
    }

    private void store(int count, Bytes command) {
        consensus.log().add(1, new Measure(count, 0), command);
        consensus.log().store();
        records.applied(consensus.log().nextOffset());
    }

    private static List<String> next(LogCursor cursor, int count) throws InterruptedException {
        List<String> values = new ArrayList<>();
        while (values.size() < count && cursor.isReady()) {
            values.add(cursor.next().value().toUtf8());
        }
        return values;
    }
}
