package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.afterSnapshot;
import static proglog.raft.ServerStates.answerTo;
import static proglog.raft.ServerStates.entries;
import static proglog.raft.ServerStates.far;
import static proglog.raft.ServerStates.inTerm;
import static proglog.raft.ServerStates.times;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A leader and a follower find the place where their logs part.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LogRepairTest {

    private final ServerState state = inTerm(3, 1, 1, 2, 2, 3);
    private final Leader leader = new Leader(state);

    @ParameterizedTest(name = "at index {0}")
    @Order(1)
    @CsvSource({"9, 4", "5, 4", "4, 1", "2, 1", "1, 0"})
    void skipsAWholeTermThatAnotherLogDoesNotHave(long index, long match) {
        assertThat(inTerm(3, 1, 2, 2, 2).log().lastPossibleMatch(index))
                .as("a log has the terms 1 2 2 2, and differs from the leader's at index %s", index)
                .isEqualTo(match);
    }

    @Test
    @Order(2)
    void skipsNoFurtherThanToTheSnapshot() {
        assertThat(afterSnapshot(3, 2, 2).log().lastPossibleMatch(7))
                .as("a snapshot ends at index 5, and indexes 5 to 7 have the same term")
                .isEqualTo(5);
    }

    @Test
    @Order(3)
    void aFollowerRefusesEntriesBehindAGapAndSaysWhereItsLogEnds() {
        ServerState follower = inTerm(2, 1);

        new Follower(follower).accept(new AppendEntries(2, "a", 4, 1, entries(5, 2), 5, 7));

        assertThat(answerTo("a", follower))
                .as("Follower.accept: b's log ends at index 1, and a sends index 5")
                .isEqualTo(new AppendEntries.Reply(2, "b", false, 1, 7));
    }

    @ParameterizedTest(name = "{0} entries")
    @Order(4)
    @CsvSource({"1", "0"})
    void aFollowerRefusesEntriesBehindAnotherTermAndSkipsAllOfIt(int count) {
        ServerState follower = inTerm(4, 1, 2, 2, 2);
        List<LogEntry> entries = entries(5, 4).subList(0, count);

        new Follower(follower).accept(new AppendEntries(4, "a", 4, 3, entries, 0, 7));

        assertThat(answerTo("a", follower))
                .as("Follower.accept: b's log has the terms 1 2 2 2, and a has term 3 at index 4")
                .isEqualTo(new AppendEntries.Reply(4, "b", false, 1, 7));
    }

    @Test
    @Order(5)
    void goesBackToWhereAFollowersLogMayMatch() {
        leader.addFollower("a");

        answer(false, 2);

        assertThat(nextIndex())
                .as("a refuses, and may match up to index 2; its nextIndex")
                .isEqualTo(3);
        assertThat(leader.matchIndex("a")).as("a refusal proves no match; a's matchIndex").isZero();
    }

    @Test
    @Order(6)
    void goesOnAfterWhatAFollowerHasStored() {
        leader.addFollower("a");
        answer(false, 0);

        answer(true, 3);

        assertThat(leader.matchIndex("a"))
                .as("b has 5 entries, and a has stored up to index 3; its matchIndex")
                .isEqualTo(3);
        assertThat(nextIndex()).as("a has stored up to index 3; its nextIndex").isEqualTo(4);
    }

    @Test
    @Order(7)
    void takesOnlyAnAnswerForKnowledge() {
        leader.addFollower("a");

        answer(true, 2);

        assertThat(leader.matchIndex("a"))
                .as("a's nextIndex is 6, a guess, and a has stored up to index 2; its matchIndex")
                .isEqualTo(2);
    }

    @Test
    @Order(8)
    void sendsNothingToAFollowerThatHasEverything() {
        leader.addFollower("a");
        answer(false, 0);
        answer(true, 5);

        leader.replicate();

        assertThat(state.takeMessages())
                .as("a has stored all 5 entries; what b sends it")
                .isEmpty();
    }

    @Test
    @Order(9)
    void aLateAnswerLowersNothing() {
        leader.addFollower("a");
        answer(true, 5);

        answer(true, 2);

        assertThat(leader.matchIndex("a"))
                .as(
                        "a has stored up to index 5, and its answer for index 2 comes late; its"
                                + " matchIndex")
                .isEqualTo(5);
        assertThat(nextIndex())
                .as(
                        "a has stored up to index 5, and its answer for index 2 comes late; its"
                                + " nextIndex")
                .isEqualTo(6);
    }

    @Test
    @Order(10)
    void neverGoesBackBehindWhatIsKnownToMatch() {
        leader.addFollower("a");
        answer(true, 4);

        answer(false, 0);

        assertThat(nextIndex())
                .as("a has stored up to index 4, and an old refusal comes late; its nextIndex")
                .isEqualTo(5);
        assertThat(leader.matchIndex("a")).as("a's matchIndex after that refusal").isEqualTo(4);
    }

    @Test
    @Order(11)
    void takesItsOwnAnswerLikeThatOfAFollower() {
        var own = new AppendEntries.Reply(3, "b", true, 5, 0);

        assertThatCode(() -> leader.receive(own))
                .as(
                        "the leader b answers itself, and the maps have no numbers for it yet; read"
                                + " them with matchIndex(server) and nextIndex(server)")
                .doesNotThrowAnyException();
        assertThat(leader.matchIndex("b"))
                .as("b has stored up to index 5; its own matchIndex")
                .isEqualTo(5);
    }

    @Test
    @Order(12)
    void skipsALongTermWithLargeNumbers() {
        EntryLog log = far(2).log();
        entries(FAR + 3, times(300, FAR + 1)).forEach(log::append);

        assertThat(log.lastPossibleMatch(FAR + 302))
                .as("the 300 entries after index %s have one term. %s", FAR + 2, LARGE)
                .isEqualTo(FAR + 2);
        assertThat(log.lastPossibleMatch(2 * FAR))
                .as("the log ends at index %s, far before the leader's. %s", FAR + 302, LARGE)
                .isEqualTo(FAR + 302);
    }

    @Test
    @Order(13)
    void keepsLargeIndexes() {
        ServerState old = far(300);
        Leader late = new Leader(old);
        late.addFollower("a");

        late.receive(reply(false, FAR + 100));
        assertThat(nextIndex(late, old))
                .as("a refuses, and may match up to index %s; its nextIndex. %s", FAR + 100, LARGE)
                .isEqualTo(FAR + 101);

        for (long index : List.of(FAR + 200, FAR)) {
            late.receive(reply(true, index));
        }
        assertThat(List.of(late.matchIndex("a"), nextIndex(late, old)))
                .as(
                        "a has stored up to index %s; its matchIndex and nextIndex. %s",
                        FAR + 200, LARGE)
                .containsExactly(FAR + 200, FAR + 201);
    }

    private static AppendEntries.Reply reply(boolean success, long matchIndex) {
        return new AppendEntries.Reply(FAR + 1, "a", success, matchIndex, 1);
    }

    private void answer(boolean success, long matchIndex) {
        var reply = new AppendEntries.Reply(3, "a", success, matchIndex, 1);
        leader.receive(reply);
    }

    private long nextIndex() {
        return nextIndex(leader, state);
    }

    // As the leader's next message shows it.
    private static long nextIndex(Leader leader, ServerState state) {
        leader.sendHeartbeats();
        return ((AppendEntries) state.takeMessages().getLast().message()).prevLogIndex() + 1;
    }
}
