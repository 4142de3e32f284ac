package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.entries;

import org.junit.jupiter.api.Test;
import proglog.Bytes;

/// A log in memory that knows what was not stored yet, and the voters.
final class EntryLogTest {

    private static final VoterSet FIRST = VoterSet.of("a", "b", "c");
    private static final VoterSet SECOND = VoterSet.of("a", "b");

    private final EntryLog log = new EntryLog(Snapshot.initial(FIRST), entries(1, 1, 1, 2));

    @Test
    void handsOutWhatIsToBeStoredOnce() {
        assertThat(log.takeUnsaved()).isEmpty();

        entries(4, 2, 2).forEach(log::append);
        assertThat(log.takeUnsaved()).isEqualTo(entries(4, 2, 2));
        assertThat(log.takeUnsaved()).isEmpty();
    }

    @Test
    void handsOutWhatReplacesStoredEntries() {
        log.deleteFrom(2);
        entries(2, 3).forEach(log::append);

        assertThat(log.takeUnsaved()).isEqualTo(entries(2, 3));
    }

    @Test
    void fillsAMessageButNeverSendsNone() {
        int two = 2 * log.get(1).length();

        assertThat(log.from(1, two)).isEqualTo(entries(1, 1, 1));
        assertThat(log.from(1, 1)).isEqualTo(entries(1, 1));
        assertThat(log.from(4, 1)).isEmpty();
    }

    @Test
    void containsWhatASnapshotStandsFor() {
        EntryLog compacted = new EntryLog(new Snapshot(2, 1, FIRST, Bytes.EMPTY), entries(3, 2));

        assertThat(compacted.contains(1, 1)).as("an entry within the snapshot").isTrue();
        assertThat(compacted.contains(2, 2))
                .as("the snapshot's last entry, with another term")
                .isFalse();
    }

    @Test
    void usesTheLatestConfigurationUntilItIsDeleted() {
        log.append(new LogEntry(4, 2, SECOND));
        assertThat(log.voters()).isEqualTo(SECOND);
        assertThat(log.hasVotersWithin(3)).as("whether the voters stand up to index 3").isFalse();

        log.deleteFrom(4);
        assertThat(log.voters()).isEqualTo(FIRST);
        assertThat(log.hasVotersWithin(0)).as("whether the voters stand up to index 0").isTrue();
    }

    @Test
    void knowsWhichVotersHeldAtAnIndex() {
        log.append(new LogEntry(4, 2, SECOND));

        assertThat(log.votersAt(3)).isEqualTo(FIRST);
        assertThat(log.votersAt(4)).isEqualTo(SECOND).hasSameHashCodeAs(VoterSet.of("b", "a"));
        assertThat(log.voters()).isNotEqualTo(FIRST).hasToString("a b");
        EntryLog restarted = new EntryLog(log.snapshot(), log.from(1, Integer.MAX_VALUE));
        assertThat(restarted.hasVotersWithin(3)).as("whether they stand up to index 3").isFalse();
        assertThat(restarted.hasVotersWithin(4)).as("whether they stand up to index 4").isTrue();
    }
}
