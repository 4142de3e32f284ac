package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.afterSnapshot;
import static proglog.raft.ServerStates.answerTo;
import static proglog.raft.ServerStates.far;
import static proglog.raft.ServerStates.inTerm;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.raft.wire.MessageBytes;

/// A server gives one vote in a term, and only to a candidate whose log is up-to-date.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class VoteTest {

    private static final RequestVote.Reply YES = new RequestVote.Reply(3, "b", true);
    private static final RequestVote.Reply NO = new RequestVote.Reply(3, "b", false);

    private final ServerState state = inTerm(3, 1, 1, 2);

    @Test
    @Order(1)
    void votesForTheFirstCandidateThatAsks() {
        assertThat(ask("a"))
                .as("b has not voted in term 3, and a asks with the same log")
                .isEqualTo(YES);
        assertThat(state.votedFor()).as("the vote that b has noted with voteFor").isEqualTo("a");
    }

    @Test
    @Order(2)
    void givesOneVoteInATerm() {
        ask("a");

        assertThat(ask("c"))
                .as("b has voted for a in term 3; with its vote c could win the same term")
                .isEqualTo(NO);
        assertThat(state.votedFor()).as("b's vote after it has refused c").isEqualTo("a");
    }

    @Test
    @Order(3)
    void refusesOthersAfterItHasVotedForItself() {
        state.voteFor("b");

        assertThat(ask("a")).as("b has voted for itself in term 3, and a asks").isEqualTo(NO);
    }

    @Test
    @Order(4)
    void givesTheSameVoteAgainWhenTheAnswerWasLost() {
        ask("a");

        assertThat(ask("a"))
                .as(
                        "b has voted for a, the answer was lost, and a asks again. Compare names"
                                + " with equals")
                .isEqualTo(YES);
    }

    @Test
    @Order(5)
    void refusesACandidateOfAnEarlierTerm() {
        assertThat(ask(new RequestVote(2, "a", 9, 2)))
                .as("b is in term 3, and a asks in term 2; the answer tells it the later term")
                .isEqualTo(NO);
        assertThat(state.votedFor()).as("b's vote after it has refused a").isEmpty();

        ask("a");
        assertThat(ask(new RequestVote(2, "a", 9, 2)))
                .as("b has voted for a in term 3, and a's request of term 2 comes late")
                .isEqualTo(NO);
        assertThat(state.votedFor()).as("b's vote after that refusal").isEqualTo("a");
    }

    @ParameterizedTest(name = "{3}")
    @Order(6)
    @CsvSource({
        "3, 2, true, the same log",
        "4, 2, true, a longer log with the same last term",
        "1, 3, true, a shorter log with a later last term",
        "2, 2, false, a shorter log with the same last term",
        "9, 1, false, a longer log with an earlier last term"
    })
    void votesOnlyForALogThatIsAtLeastAsUpToDate(
            long index, long term, boolean granted, String log) {
        assertThat(ask(new RequestVote(3, "a", index, term)))
                .as("b's log ends at index 3 with term 2, and a has %s", log)
                .isEqualTo(granted ? YES : NO);
        assertThat(state.votedFor())
                .as("b notes a vote only if it gives it")
                .isEqualTo(granted ? "a" : ServerState.NOBODY);
    }

    @Test
    @Order(7)
    void comparesEmptyLogs() {
        assertThat(inTerm(1).log().isUpToDate(0, 0))
                .as("b's log is empty: is another empty log as up-to-date?")
                .isTrue();
    }

    @Test
    @Order(8)
    void comparesWithEntriesThatASnapshotHasReplaced() {
        assertThat(afterSnapshot(3).log().isUpToDate(4, 2))
                .as(
                        "b's log is a snapshot up to index 5 of term 2: is a log that ends at index"
                                + " 4 up-to-date? Use lastIndex() and lastTerm()")
                .isFalse();
    }

    @Test
    @Order(9)
    void beginsANewTimeoutWithAVoteOnly() {
        state.timer().advanceTo(5000);

        ask(new RequestVote(2, "a", 3, 2));
        ask(new RequestVote(3, "a", 0, 0));
        assertThat(state.timer().hasElapsed())
                .as(
                        "a refusal must not reset the timer, or a candidate that cannot win delays"
                                + " those that can")
                .isTrue();

        ask("c");
        assertThat(state.timer().hasElapsed())
                .as("a vote must reset the timer, so that the candidate has time to win")
                .isFalse();
    }

    @Test
    @Order(10)
    void beginsANewTimeoutWithARepeatedVoteToo() {
        ask("a");
        state.timer().advanceTo(5000);

        ask("a");

        assertThat(state.timer().hasElapsed())
                .as("a asks again, and gets b's vote again; that, too, must reset the timer")
                .isFalse();
    }

    @Test
    @Order(11)
    void takesNoCandidateForALeader() {
        ask("a");

        assertThat(state.leaderId())
                .as("the leader that b knows after its vote; a may still lose")
                .isEmpty();
        assertThat(state.timer().hasHeardLeaderLately())
                .as("b has heard no leader, so it must call reset, and not heardLeader")
                .isFalse();
    }

    @Test
    @Order(12)
    void votesAfterARestart() {
        state.voteFor(new String(new char[0]));

        assertThat(ask("a"))
                .as("b has read from its disk that it has not voted. Compare names with equals")
                .isEqualTo(YES);
    }

    @ParameterizedTest(name = "{4}")
    @Order(13)
    @CsvSource({
        "1, 0, 0, true, the same log",
        "1, 1, 0, true, a longer log",
        "1, 3000000000, 0, true, a much longer log",
        "1, -4294967296, 0, false, a much shorter log",
        "1, -1, 1, true, a later last term",
        "1, 1, -4294967296, false, a much earlier last term",
        "0, 0, 0, false, a request of the term before",
        "-4294967295, 0, 0, false, a request of a much earlier term"
    })
    void comparesLargeNumbers(long term, long index, long lastTerm, boolean granted, String what) {
        ServerState old = far(0);
        new Follower(old).answer(new RequestVote(FAR + term, "a", FAR + index, FAR + lastTerm));

        assertThat(answerTo("a", old))
                .as("b's log ends at index and term %s, and a has %s. %s", FAR, what, LARGE)
                .isEqualTo(new RequestVote.Reply(FAR + 1, "b", granted));
    }

    private Message ask(String candidate) {
        return ask(new RequestVote(3, candidate, 3, 2));
    }

    private Message ask(RequestVote request) {
        new Follower(state).answer((RequestVote) MessageBytes.copy(request));
        return answerTo(request.candidateId(), state);
    }
}
