package proglog.consensus.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.raft.LogEntry;
import proglog.raft.PersistentState;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

final class AddressBookTest {

    private static final ClusterNode A = new ClusterNode("a", "a:1", "a:2");
    private static final ClusterNode B = new ClusterNode("b", "b:1", "b:2");
    private static final ClusterNode MOVED = new ClusterNode("b", "b:3", "b:4");
    private static final VoterSet VOTERS = VoterSet.of("a", "b");

    private final AddressBook addresses =
            AddressBook.of(
                    new PersistentState(
                            1,
                            "",
                            new Snapshot(0, 0, VOTERS, SnapshotData.of(note(A), Bytes.EMPTY)),
                            List.of(entry(1, note(B)))));

    @Test
    void answersANodeWhereItWasHeardButListsItAsNoted() {
        addresses.heardFrom(MOVED);

        assertThat(addresses.find("b")).contains(MOVED);
        assertThat(addresses.nodes(VOTERS)).containsExactly(A, B);
        assertThat(List.of(B, MOVED)).filteredOn(addresses::isNoted).containsExactly(B);
    }

    @Test
    void passesAllAddressesOnInANote() {
        AddressBook other = new AddressBook();

        other.learn(addresses.toNote());
        assertThat(other.nodes(VOTERS)).containsExactly(A, B);

        other = new AddressBook();
        other.learn(addresses.toNoteWith(MOVED));
        assertThat(other.nodes(VOTERS)).containsExactly(A, MOVED);
    }

    @Test
    void isSettledWhenTheLastChangeIsCommittedOrReplaced() {
        addresses.learn(List.of(entry(2, Bytes.EMPTY), entry(3, Bytes.utf8("x"))));
        assertThat(addresses.isSettled(0)).isFalse();
        assertThat(addresses.isSettled(1)).isTrue();

        addresses.learn(List.of(new LogEntry(4, 1, VOTERS)));
        assertThat(addresses.isSettled(3)).isFalse();

        addresses.learn(List.of(entry(4, Bytes.utf8("y"))));
        assertThat(addresses.isSettled(3)).isTrue();
    }

    private static Bytes note(ClusterNode node) {
        return AddressBook.note(List.of(node));
    }

    private static LogEntry entry(long index, Bytes command) {
        return new LogEntry(index, 1, new LogEntry.Command(command));
    }
}
