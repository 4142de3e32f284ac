package proglog.course.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.course.ListLog;
import proglog.course.Log;
import proglog.raft.LogEntry;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.VoterSet;

/// The simulated disk and the one of real processes keep the same contract.
final class DiskTest {

    private static final PersistentState NEW = PersistentState.initial(VoterSet.of("a", "b", "c"));

    private final Simulation world = new Simulation(new PlainBroker(), Scene.SHOP, 0);

    @Test
    void theSimulatedDiskKeepsWhatWasStored() {
        requireContract(() -> world.disk("a", "orders-0", NEW));
    }

    @Test
    void theJournalKeepsWhatWasStored() {
        Log log = new ListLog();
        requireContract(() -> new Journal(log, NEW, world));
    }

    private void requireContract(Supplier<Disk> open) {
        Disk disk = open.get();
        assertThat(disk.read()).isEqualTo(NEW);
        List<Integer> stored = new ArrayList<>();

        disk.write(output(1, "a", entry(1, 1), entry(2, 1), entry(3, 1)), () -> stored.add(1));
        disk.write(output(2, "", entry(2, 2)), () -> stored.add(2));
        disk.write(output(3, "c"), () -> stored.add(3));
        assertThat(stored).isEmpty();
        world.pass(1);

        assertThat(stored).containsExactly(1, 2, 3);
        assertThat(open.get().read())
                .isEqualTo(
                        new PersistentState(
                                3, "c", NEW.snapshot(), List.of(entry(1, 1), entry(2, 2))));
    }

    private static LogEntry entry(long index, long term) {
        return new LogEntry(index, term, new LogEntry.Command(Bytes.utf8("x")));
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
}
