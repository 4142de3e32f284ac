package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.afterSnapshot;
import static proglog.raft.ServerStates.answerTo;
import static proglog.raft.ServerStates.entries;
import static proglog.raft.ServerStates.far;
import static proglog.raft.ServerStates.inTerm;
import static proglog.raft.ServerStates.terms;
import static proglog.raft.ServerStates.times;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A follower takes over the log of its leader.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FollowerTest {

    private static final long CALL = 7;

    @Test
    @Order(1)
    void appendsWhatFollowsItsLog() {
        ServerState state = inTerm(2, 1);

        Message answer = send(state, new AppendEntries(2, "a", 1, 1, entries(2, 1, 2), 2, CALL));

        assertThat(answer).as("b has index 1, and a sends indexes 2 and 3").isEqualTo(has(2, 3));
        assertThat(terms(state.log())).as("the terms in b's log").containsExactly(1L, 1L, 2L);
        assertThat(state.commitIndex()).as("b's commit index, where a's is 2").isEqualTo(2);
    }

    @Test
    @Order(2)
    void refusesALeaderOfAnEarlierTerm() {
        ServerState state = inTerm(3, 1);
        state.timer().advanceTo(5000);

        Message answer = send(state, new AppendEntries(2, "a", 1, 1, entries(2, 2), 2, CALL));

        assertThat(answer)
                .as("b is in term 3, and a sends an entry as the leader of term 2")
                .isEqualTo(new AppendEntries.Reply(3, "b", false, 0, CALL));
        assertThat(terms(state.log())).as("the terms in b's log").containsExactly(1L);
        assertThat(state.commitIndex()).as("b's commit index after a refusal").isZero();
        assertThat(state.timer().hasElapsed())
                .as("a leader of an earlier term must not reset b's timer")
                .isTrue();
    }

    @ParameterizedTest(name = "{3}")
    @Order(3)
    @CsvSource({
        "4, 2, 1, an entry after a gap",
        "2, 3, 1, an entry after one of another term",
        "2, 1, 1, an entry after one of an earlier term",
        "2, 3, 0, a heartbeat after an entry of another term"
    })
    void takesNothingIfTheEntryBeforeIsMissing(long index, long term, int count, String what) {
        ServerState state = inTerm(4, 1, 2);
        List<LogEntry> entries = entries(index + 1, 4).subList(0, count);
        var request = new AppendEntries(4, "a", index, term, entries, index, CALL);

        new Follower(state).accept(request);

        assertThat(answerTo("a", state))
                .as("b's log has the terms 1 2, and a sends %s; b's answer", what)
                .usingRecursiveComparison()
                .ignoringFields("matchIndex") // LogRepairTest has it
                .isEqualTo(new AppendEntries.Reply(4, "b", false, 0, CALL));
        assertThat(terms(state.log()))
                .as("b's log has the terms 1 2, and a sends %s; the terms afterwards", what)
                .containsExactly(1L, 2L);
        assertThat(state.commitIndex())
                .as("b's commit index after %s: its log may differ from a's", what)
                .isZero();
    }

    @Test
    @Order(4)
    void deletesWhatConflictsWithItsLeader() {
        ServerState state = inTerm(4, 1, 2, 2, 2);

        Message answer = send(state, new AppendEntries(4, "a", 1, 1, entries(2, 2, 3), 0, CALL));

        assertThat(terms(state.log()))
                .as("b's log has the terms 1 2 2 2, and a sends the terms 2 3 for indexes 2 and 3")
                .containsExactly(1L, 2L, 3L);
        assertThat(answer).as("b's answer to indexes 2 and 3").isEqualTo(has(4, 3));
    }

    @Test
    @Order(5)
    void deletesAConflictingEntryOfALaterTermToo() {
        ServerState state = inTerm(4, 1, 3);

        send(state, new AppendEntries(4, "a", 1, 1, entries(2, 2), 0, CALL));

        assertThat(terms(state.log()))
                .as("b's log has the terms 1 3, and its leader sends term 2 for index 2")
                .containsExactly(1L, 2L);
    }

    @ParameterizedTest(name = "{1}")
    @Order(6)
    @CsvSource({"1, index 2", "0, a heartbeat after index 1"})
    void keepsLaterEntriesWhenAMessageComesLate(int count, String what) {
        ServerState state = inTerm(1, 1, 1, 1, 1);
        List<LogEntry> entries = entries(2, 1).subList(0, count);

        Message answer = send(state, new AppendEntries(1, "a", 1, 1, entries, 0, CALL));

        assertThat(terms(state.log()))
                .as("b has acknowledged indexes 1 to 4, and a late message brings %s", what)
                .containsExactly(1L, 1L, 1L, 1L);
        assertThat(answer)
                .as("b answers for what the message has compared, not for its whole log")
                .isEqualTo(has(1, 1 + count));
    }

    @Test
    @Order(7)
    void commitsOnlyWhatTheMessageHasCompared() {
        ServerState state = inTerm(3, 1, 2, 2);

        send(state, new AppendEntries(3, "a", 1, 1, List.of(), 3, CALL));

        assertThat(state.commitIndex())
                .as(
                        "a has committed index 3, and its heartbeat shows that the logs match at"
                                + " index 1; b's indexes 2 and 3 may be other entries. b's commit"
                                + " index")
                .isEqualTo(1);
    }

    @Test
    @Order(8)
    void commitsNoFurtherThanTheLastEntryOfTheMessage() {
        ServerState state = inTerm(3, 1, 1, 2);

        send(state, new AppendEntries(3, "a", 1, 1, entries(2, 1), 3, CALL));

        assertThat(state.commitIndex())
                .as(
                        "a has committed index 3, and sends index 2; b's index 3 may be another"
                                + " entry. b's commit index")
                .isEqualTo(2);
    }

    @Test
    @Order(9)
    void commitsWhatAHeartbeatSaysIsCommitted() {
        ServerState state = inTerm(3, 1, 2, 2);

        Message answer = send(state, new AppendEntries(3, "a", 3, 2, List.of(), 2, CALL));

        assertThat(answer)
                .as("b's answer to a heartbeat after its last entry")
                .isEqualTo(has(3, 3));
        assertThat(state.commitIndex())
                .as("a heartbeat says that index 2 of b's 3 entries is committed; b's commit index")
                .isEqualTo(2);
    }

    @Test
    @Order(10)
    void storesOnlyTheEntriesThatAreNewToIt() {
        ServerState state = inTerm(2, 1, 1);

        send(state, new AppendEntries(2, "a", 0, 0, entries(1, 1, 1, 2), 0, CALL));

        assertThat(state.log().takeUnsaved())
                .as(
                        "b has acknowledged indexes 1 and 2, and a sends 1 to 3; what b writes. A"
                                + " crash while it writes an entry again could lose it")
                .isEqualTo(entries(3, 2));
    }

    @Test
    @Order(11)
    void keepsItsVote() {
        ServerState state = inTerm(2, 1);
        state.voteFor("c");

        send(state, new AppendEntries(2, "a", 1, 1, entries(2, 2), 0, CALL));

        assertThat(state.votedFor())
                .as(
                        "b has voted for c in term 2, and a leads it; b's vote, which lasts for the"
                                + " whole term")
                .isEqualTo("c");
    }

    @Test
    @Order(12)
    void skipsEntriesThatASnapshotHasReplaced() {
        ServerState state = afterSnapshot(2);

        Message answer = send(state, new AppendEntries(2, "a", 3, 2, entries(4, 2, 2, 2), 0, CALL));

        assertThat(answer)
                .as(
                        "b has a snapshot up to index 5, and a sends indexes 4 to 6; log.contains"
                                + " knows about snapshots")
                .isEqualTo(has(2, 6));
        assertThat(state.log().lastIndex()).as("b's last index").isEqualTo(6);
    }

    @Test
    @Order(13)
    void takesManyEntriesWithLargeNumbers() {
        ServerState state = far(200);
        List<LogEntry> sent = entries(FAR + 1, times(150, FAR));
        sent.addAll(entries(FAR + 151, times(150, FAR + 1)));

        Message answer =
                send(state, new AppendEntries(FAR + 1, "a", FAR, FAR, sent, FAR + 299, CALL));

        assertThat(answer)
                .as("a sends 300 entries after index %s. %s", FAR, LARGE)
                .isEqualTo(has(FAR + 1, FAR + 300));
        assertThat(state.log().takeUnsaved().equals(sent.subList(150, 300)))
                .as("b had the first 150: does it write exactly the others? %s", LARGE)
                .isTrue();
        assertThat(state.commitIndex()).as("b's commit index. %s", LARGE).isEqualTo(FAR + 299);
    }

    @ParameterizedTest(name = "term {0}")
    @Order(14)
    @CsvSource({"6442450943", "2147483648"})
    void refusesAnEarlierTermWithLargeNumbers(long term) {
        Message answer = send(far(0), new AppendEntries(term, "a", 0, 0, List.of(), 0, CALL));

        assertThat(answer)
                .as("b is in term %s, and a leads term %s. %s", FAR + 1, term, LARGE)
                .isEqualTo(new AppendEntries.Reply(FAR + 1, "b", false, 0, CALL));
    }

    private static Message send(ServerState state, AppendEntries request) {
        new Follower(state).accept(request);
        return answerTo("a", state);
    }

    private static Message has(long term, long matchIndex) {
        return new AppendEntries.Reply(term, "b", true, matchIndex, CALL);
    }
}
