package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.afterSnapshot;
import static proglog.raft.ServerStates.answerTo;
import static proglog.raft.ServerStates.far;
import static proglog.raft.ServerStates.inTerm;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;

/// A leader commits what a majority has on disk, up to an entry of its own term.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class CommitTest {

    private static final LogEntry.Command COMMAND = new LogEntry.Command(Bytes.utf8("x"));

    @Test
    @Order(1)
    void appendsAnEntryAndTellsItselfOnceItIsStored() {
        ServerState state = inTerm(4, 1, 2);
        Leader leader = new Leader(state);

        long index = leader.append(COMMAND);

        assertThat(index).as("b's log ends at index 2; the index that append returns").isEqualTo(3);
        assertThat(state.log().from(3, Integer.MAX_VALUE))
                .as("b leads term 4; what it has appended")
                .containsExactly(new LogEntry(3, 4, COMMAND));
        assertThat(answerTo("b", state))
                .as("what b tells itself when its disk has the entry")
                .isEqualTo(new AppendEntries.Reply(4, "b", true, 3, 0));
        assertThat(leader.matchIndex("b"))
                .as("b's own matchIndex, before its disk has the entry")
                .isZero();
    }

    @ParameterizedTest(name = "{0}")
    @Order(2)
    @CsvSource({
        "7, 7",
        "7 3, 3",
        "3 9 7, 7",
        "0 0 9, 0",
        "9 1 7 3, 3",
        "9 1 5 7 3, 5",
        "300 300 300, 300",
        "1000 200 30 1000 4, 200",
        "4294967297 2 3000000000, 3000000000",
        "1 5000000000 9223372036854775807, 5000000000"
    })
    void findsWhatMoreThanHalfOfTheVotersHaveReached(String reached, long expected) {
        String[] numbers = reached.split(" ");
        List<String> names = List.of("a", "b", "c", "d", "e").subList(0, numbers.length);
        VoterSet voters = VoterSet.of(names.toArray(String[]::new));

        assertThat(voters.reachedByMajority(name -> Long.parseLong(numbers[names.indexOf(name)])))
                .as("the voters have reached %s; what more than half of them have", reached)
                .isEqualTo(expected);
    }

    @Test
    @Order(3)
    void commitsWhatAMajorityHasOnDisk() {
        ServerState state = inTerm(3);
        Leader leader = started(state);
        leader.append(COMMAND);

        stored(leader, "a", 1);
        assertThat(state.commitIndex())
                .as("index 1 is on a's disk, and not yet on that of the leader b; the commit index")
                .isZero();

        stored(leader, "b", 2);
        assertThat(state.commitIndex())
                .as("a has stored index 1, b index 2, and c nothing; the commit index")
                .isEqualTo(1);
    }

    @Test
    @Order(4)
    void commitsEntriesOfEarlierTermsOnlyWithOneOfItsOwn() {
        ServerState state = inTerm(3, 1, 2);
        Leader leader = started(state);
        stored(leader, "b", 3);

        stored(leader, "a", 2);
        assertThat(state.commitIndex())
                .as(
                        "b leads term 3. A majority has index 2, but that entry is of term 2, and a"
                                + " later leader may replace it (figure 8); the commit index")
                .isZero();

        stored(leader, "a", 3);
        assertThat(state.commitIndex())
                .as("a majority has index 3, an entry of b's own term; the commit index")
                .isEqualTo(3);
    }

    @Test
    @Order(5)
    void countsOnlyVoters() {
        ServerState state = inTerm(3);
        Leader leader = started(state);
        leader.addFollower("d");
        leader.addFollower("e");

        List.of("b", "d", "e").forEach(server -> stored(leader, server, 1));

        assertThat(state.commitIndex())
                .as(
                        "the voters are a, b and c. Index 1 is on b, and on d and e, which have no"
                                + " vote yet; the commit index")
                .isZero();
    }

    @Test
    @Order(6)
    void looksAtNoEntryUpToTheCommitIndex() {
        ServerState state = afterSnapshot(3);
        Leader leader = started(state);

        assertThatCode(() -> stored(leader, "b", 6))
                .as(
                        "a snapshot has replaced the committed indexes 1 to 5, and b does not know"
                                + " yet what a and c have")
                .doesNotThrowAnyException();
        assertThat(state.commitIndex()).as("only b has index 6; the commit index").isEqualTo(5);
    }

    @Test
    @Order(7)
    void commitsAllThatAMajorityHasAtOnce() {
        ServerState state = afterSnapshot(3);
        Leader leader = started(state);
        leader.append(COMMAND);
        assertThat(leader.append(COMMAND))
                .as("b has a snapshot up to index 5 and two entries; the index of the next")
                .isEqualTo(8);

        stored(leader, "a", 8);
        assertThat(state.commitIndex())
                .as("a has stored index 8, and the leader b has not yet; the commit index")
                .isEqualTo(5);

        stored(leader, "b", 8);
        assertThat(state.commitIndex())
                .as("a and b have stored indexes 6 to 8; the commit index")
                .isEqualTo(8);
    }

    @Test
    @Order(8)
    void commitsWithLargeNumbers() {
        ServerState state = far(300);
        Leader leader = started(state);

        assertThat(leader.append(COMMAND))
                .as("b's log ends at index %s; the index of the next. %s", FAR + 301, LARGE)
                .isEqualTo(FAR + 302);
        for (String server : List.of("a", "b")) {
            leader.receive(new AppendEntries.Reply(FAR + 1, server, true, FAR + 302, 0));
        }
        assertThat(state.commitIndex())
                .as(
                        "a and b have stored index %s of b's term; the commit index. %s",
                        FAR + 302, LARGE)
                .isEqualTo(FAR + 302);
    }

    private static Leader started(ServerState state) {
        Leader leader = new Leader(state);
        leader.startTerm();
        return leader;
    }

    private static void stored(Leader leader, String server, long index) {
        leader.receive(new AppendEntries.Reply(3, server, true, index, 0));
    }
}
