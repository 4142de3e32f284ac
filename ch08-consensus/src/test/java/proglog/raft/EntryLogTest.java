package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.entries;

import java.util.List;
import org.junit.jupiter.api.Tag;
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
    @Tag("task-8.10")
    void skipsAWholeTermThatAnotherLogDoesNotHave() {
        EntryLog other = new EntryLog(Snapshot.initial(FIRST), entries(1, 1, 2, 2, 2));

        assertThat(other.lastPossibleMatch(9)).isEqualTo(4); // the log ends there
        assertThat(other.lastPossibleMatch(4)).isEqualTo(1);
        assertThat(other.lastPossibleMatch(1)).isZero();

        other.compact(new Snapshot(2, 2, FIRST, Bytes.EMPTY));
        assertThat(other.lastPossibleMatch(4)).isEqualTo(2); // the snapshot's last entry
    }

    @Test
    void usesTheLatestConfigurationUntilItIsDeleted() {
        log.append(new LogEntry(4, 2, SECOND));
        assertThat(log.voters()).isEqualTo(SECOND);
        assertThat(log.hasVotersWithin(3)).isFalse();

        log.deleteFrom(4);
        assertThat(log.voters()).isEqualTo(FIRST);
        assertThat(log.hasVotersWithin(0)).isTrue();
    }

    @Test
    @Tag("task-8.13")
    void keepsWhatFollowsASnapshot() {
        log.compact(new Snapshot(2, 1, FIRST, Bytes.EMPTY));

        assertThat(log.lastIndex()).isEqualTo(3);
        assertThat(log.termAt(2)).isEqualTo(1);
        assertThat(log.get(3)).isEqualTo(entries(3, 2).getFirst());
        assertThat(log.contains(1, 1)).isTrue();
        assertThat(log.contains(2, 2)).isFalse();
    }

    @Test
    @Tag("task-8.13")
    void beginsAgainBehindASnapshotThatReplacesIt() {
        log.reset(new Snapshot(9, 4, SECOND, Bytes.EMPTY));

        assertThat(log.lastIndex()).isEqualTo(9);
        assertThat(log.lastTerm()).isEqualTo(4);
        assertThat(log.voters()).isEqualTo(SECOND);
        assertThat(log.takeUnsaved()).isEqualTo(List.of());
    }
}
