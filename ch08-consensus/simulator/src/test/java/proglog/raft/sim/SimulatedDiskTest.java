package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.raft.LogEntry;
import proglog.raft.Output;
import proglog.raft.VoterSet;

/// A disk keeps what was synced, and of the rest a beginning.
final class SimulatedDiskTest {

    private static final LogEntry FIRST = entry(1, 1);
    private static final LogEntry SECOND = entry(2, 1);

    private final SimulatedDisk disk = new SimulatedDisk(Origin.ZERO.disk(VoterSet.of("a")));

    @Test
    void keepsWhatWasSynced() {
        disk.write(output(1, "a", FIRST));
        disk.write(output(2, "b", SECOND));
        disk.sync();
        disk.crash(0);

        assertThat(disk.read().currentTerm()).isEqualTo(1);
        assertThat(disk.read().votedFor()).isEqualTo("a");
        assertThat(disk.read().entries()).containsExactly(FIRST);
    }

    @Test
    void mayKeepABeginningOfWhatWasNotSynced() {
        disk.write(output(1, "a", FIRST, SECOND));
        disk.crash(2);

        assertThat(disk.read().currentTerm()).isEqualTo(1);
        assertThat(disk.read().entries()).containsExactly(FIRST);
    }

    @Test
    void anEntryReplacesWhatWasBehindIt() {
        disk.write(output(1, "a", FIRST, SECOND));
        disk.sync();
        disk.write(output(2, "a", entry(1, 2)));
        disk.sync();

        assertThat(disk.read().entries()).containsExactly(entry(1, 2));
    }

    private static Output output(long term, String vote, LogEntry... entries) {
        return new Output(
                term,
                vote,
                Optional.empty(),
                List.of(entries),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private static LogEntry entry(long index, long term) {
        return new LogEntry(index, term, new LogEntry.Blank());
    }
}
