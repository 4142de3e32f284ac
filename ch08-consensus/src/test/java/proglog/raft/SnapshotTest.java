package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.afterSnapshot;
import static proglog.raft.ServerStates.entries;
import static proglog.raft.ServerStates.far;
import static proglog.raft.ServerStates.inTerm;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import proglog.Bytes;

/// A snapshot replaces entries, and a follower puts its parts together whatever the network does to
/// them.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SnapshotTest {

    private static final VoterSet OTHER_VOTERS = VoterSet.of("a", "b");

    private final ServerState state = inTerm(3, 1, 1, 2, 2);
    private final EntryLog log = state.log();
    private final SnapshotReceiver receiver = new SnapshotReceiver(state);

    @Test
    @Order(1)
    void keepsWhatFollowsASnapshot() {
        Snapshot first = new Snapshot(2, 1, ServerStates.VOTERS, Bytes.EMPTY);

        log.compact(first);
        assertThat(log.snapshot()).as("the log's snapshot after compact").isEqualTo(first);
        assertThat(log.from(3, Integer.MAX_VALUE))
                .as("what is left of indexes 1 to 4 after a snapshot up to index 2")
                .isEqualTo(entries(3, 2, 2));

        log.compact(new Snapshot(3, 2, ServerStates.VOTERS, Bytes.EMPTY));
        assertThat(log.from(4, Integer.MAX_VALUE))
                .as("what is left after a second snapshot, up to index 3")
                .isEqualTo(entries(4, 2));
    }

    @Test
    @Order(2)
    void stillStoresWhatWasNotStoredBeforeASnapshot() {
        entries(5, 3).forEach(log::append);

        log.compact(new Snapshot(2, 1, ServerStates.VOTERS, Bytes.EMPTY));

        assertThat(log.takeUnsaved())
                .as(
                        "indexes 1 to 4 are stored, and index 5 is not; what is to be stored after"
                                + " compact, which can leave unsaved as it is")
                .isEqualTo(entries(5, 3));
    }

    @Test
    @Order(3)
    void beginsAgainBehindASnapshotThatReplacesIt() {
        log.reset(new Snapshot(9, 4, OTHER_VOTERS, Bytes.EMPTY));

        assertThat(log.lastIndex()).as("the last index after a reset to index 9").isEqualTo(9);
        assertThat(log.lastTerm()).as("the last term, which is the snapshot's").isEqualTo(4);
        assertThat(log.voters()).as("the voters, which are the snapshot's").isEqualTo(OTHER_VOTERS);
        entries(10, 4).forEach(log::append);
        assertThatCode(() -> assertThat(log.takeUnsaved()).isEqualTo(entries(10, 4)))
                .as("index 10 is the next to be stored, so reset must set unsaved")
                .doesNotThrowAnyException();
    }

    @Test
    @Order(4)
    void installsASnapshotBeyondItsLog() {
        receiver.accept(part(7, 0, "ab", false));
        receiver.accept(part(7, 2, "cd", true));

        Snapshot sent = new Snapshot(7, 2, OTHER_VOTERS, Bytes.utf8("abcd"));
        assertThat(receiver.takeInstalled()).as("what the state machine gets").hasValue(sent);
        assertThat(log.snapshot()).as("what the log is reset to").isEqualTo(sent);
        assertThat(state.commitIndex())
                .as("the commit index after a snapshot up to index 7")
                .isEqualTo(7);
    }

    @Test
    @Order(5)
    void ignoresAPartThatComesTwiceOrTooEarly() {
        receiver.accept(part(5, 0, "ab", false));
        receiver.accept(part(5, 4, "ef", true));
        receiver.accept(part(5, 2, "cd", false));
        receiver.accept(part(5, 2, "cd", false));
        receiver.accept(part(5, 4, "ef", true));

        assertThat(installed())
                .as("the snapshot after the parts ab, ef, cd, cd, ef")
                .isEqualTo("abcdef");
    }

    @Test
    @Order(6)
    void ignoresAPartOfAnotherSnapshot() {
        receiver.accept(part(5, 0, "ab", false));
        receiver.accept(part(7, 2, "xx", true));
        assertThat(receiver.takeInstalled())
                .as(
                        "what is installed after the first part of one snapshot and the last of"
                                + " another")
                .isEmpty();

        receiver.accept(part(7, 0, "vw", false));
        receiver.accept(part(7, 2, "xx", true));
        assertThat(installed())
                .as("the snapshot after offset 0 has begun a new one")
                .isEqualTo("vwxx");
    }

    @Test
    @Order(7)
    void keepsTheEntriesAfterTheSnapshot() {
        receiver.accept(part(3, 0, "ab", true));

        assertThat(log.lastIndex())
                .as(
                        "b has the snapshot's last entry, and may have acknowledged index 4; its"
                                + " last index")
                .isEqualTo(4);
        assertThat(state.commitIndex())
                .as("the commit index after a snapshot up to index 3")
                .isEqualTo(3);
        assertThat(receiver.takeInstalled())
                .as("what the state machine gets, which can apply the entries themselves")
                .isEmpty();
    }

    @Test
    @Order(8)
    void replacesALogThatHasAnotherTermAtTheSnapshotsEnd() {
        receiver.accept(part(2, 0, "ab", true));

        assertThat(log.lastIndex())
                .as("b has term 1 at index 2, where the snapshot ends with term 2; b's last index")
                .isEqualTo(2);
        assertThat(installed()).as("what the state machine gets").isEqualTo("ab");
    }

    @Test
    @Order(9)
    void ignoresASnapshotThatIsOlderThanItsOwn() {
        ServerState ahead = afterSnapshot(3, 2);

        new SnapshotReceiver(ahead).accept(part(3, 0, "ab", true));

        assertThat(ahead.log().lastIndex())
                .as(
                        "b has a snapshot up to index 5 and one more entry, and a snapshot up to"
                                + " index 3 comes late; b's last index")
                .isEqualTo(6);
    }

    @Test
    @Order(10)
    void aFollowerThatNeedsDiscardedEntriesGetsTheSnapshot() {
        ConnectedServers servers = new ConnectedServers("a", "b", "c");
        Raft leader = servers.elect("a");
        servers.cutOff("c");
        leader.propose(Bytes.utf8("x"));
        servers.settle();
        leader.compact(leader.snapshot(2, Bytes.utf8("all up to x")));

        servers.reconnect("c");
        servers.pass(200);

        Raft follower = servers.get("c");
        assertThat(follower.log().snapshot())
                .as("c's snapshot, after it has missed entries that a has discarded")
                .isEqualTo(leader.log().snapshot());
        assertThat(follower.commitIndex()).as("c's commit index").isEqualTo(2);
    }

    @Test
    @Order(11)
    void installsManyPartsWithLargeNumbers() {
        for (int offset = 0; offset < 300; offset++) {
            receiver.accept(part(FAR + 1, offset, "x", offset == 299));
            receiver.accept(part(FAR + 1 + (1L << 32), offset + 1, "y", false));
        }

        assertThat(installed())
                .as("the snapshot up to index %s after 300 parts. %s", FAR + 1, LARGE)
                .isEqualTo("x".repeat(300));
        assertThat(state.commitIndex()).as("the commit index. %s", LARGE).isEqualTo(FAR + 1);
    }

    @Test
    @Order(12)
    void compactsWithLargeNumbers() {
        EntryLog old = far(300).log();
        old.compact(new Snapshot(FAR + 299, FAR, ServerStates.VOTERS, Bytes.EMPTY));

        assertThat(old.from(FAR + 300, Integer.MAX_VALUE))
                .as("what is left after a snapshot of all but the last entry. %s", LARGE)
                .isEqualTo(entries(FAR + 300, FAR));
    }

    private String installed() {
        return receiver.takeInstalled().map(snapshot -> snapshot.data().toUtf8()).orElse("none");
    }

    private static InstallSnapshot part(long index, int offset, String data, boolean done) {
        return new InstallSnapshot(
                3, "a", index, 2, OTHER_VOTERS, offset, Bytes.utf8(data), done, 1);
    }
}
