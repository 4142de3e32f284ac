package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.far;
import static proglog.raft.ServerStates.inTerm;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A candidate wins with the votes of a majority, each counted once.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class CandidateTest {

    private final ServerState state = inTerm(3, 1, 1, 1, 1, 2);
    private final Candidate candidate = new Candidate(state);

    @Test
    @Order(1)
    void asksForVotesInANewTermOnceItsOwnIsStored() {
        candidate.startElection();

        assertThat(state.currentTerm())
                .as("b was in term 3; the term of its election")
                .isEqualTo(4);
        assertThat(state.votedFor())
                .as("b's own vote; enterTerm forgets a vote that was noted before it")
                .isEqualTo("b");
        assertThat(state.takeMessages())
                .as("messages that do not wait until b's term and vote are on its disk")
                .isEmpty();
        assertThat(state.takeMessagesOnceStored())
                .as(
                        "b's log ends at index 5 with term 2; it sends itself its vote, and asks a"
                                + " and c")
                .containsExactlyInAnyOrder(
                        new OutgoingMessage("b", new RequestVote.Reply(4, "b", true)),
                        new OutgoingMessage("a", new RequestVote(4, "b", 5, 2)),
                        new OutgoingMessage("c", new RequestVote(4, "b", 5, 2)));
    }

    @Test
    @Order(2)
    void beginsANewTimeout() {
        state.timer().advanceTo(5000);

        candidate.startElection();

        assertThat(state.timer().hasElapsed())
                .as("a candidate must reset its timer, or it starts the next election at once")
                .isFalse();
        assertThat(state.timer().hasHeardLeaderLately())
                .as("b has heard no leader, so it must call reset, and not heardLeader")
                .isFalse();
    }

    @ParameterizedTest(name = "{1} of {0}")
    @Order(3)
    @CsvSource({
        "a, a, true",
        "ab, a, false",
        "abc, a, false",
        "abc, ac, true",
        "abcd, ab, false",
        "abcd, abd, true",
        "abcde, ab, false",
        "abcde, ace, true",
        "abcdefg, abc, false",
        "abcdefg, aceg, true",
        "abc, axy, false"
    })
    void aMajorityIsMoreThanHalfOfTheVoters(String names, String some, boolean isMajority) {
        VoterSet voters = VoterSet.of(names.split(""));
        List<String> asked = List.of(some.split(""));

        assertThat(voters.isMajority(Set.copyOf(asked)))
                .as("the voters are %s: does %s hold more than half of them?", voters, asked)
                .isEqualTo(isMajority);
    }

    @Test
    @Order(4)
    void winsWithAMajority() {
        assertThat(hasWon("b", true)).as("has b won with its own vote, one of three?").isFalse();
        assertThat(hasWon("c", false)).as("has b won with its own vote and a refusal?").isFalse();
        assertThat(hasWon("a", true)).as("has b won with the votes of a and b?").isTrue();
    }

    @Test
    @Order(5)
    void needsThreeVotesOfFive() {
        state.log().append(new LogEntry(6, 2, VoterSet.of("a", "b", "c", "d", "e")));
        hasWon("b", true);

        assertThat(hasWon("a", true)).as("has b won with two votes of five?").isFalse();
        assertThat(hasWon("e", true)).as("has b won with three votes of five?").isTrue();
    }

    @Test
    @Order(6)
    void countsAVoteThatComesAgainOnce() {
        assertThat(hasWon("a", true))
                .as("has b won with the vote of a? Its own counts when its reply arrives")
                .isFalse();
        assertThat(hasWon("a", true)).as("has b won when the network repeats a's vote?").isFalse();
    }

    @Test
    @Order(7)
    void doesNotCountAServerWithoutAVote() {
        hasWon("b", true);

        assertThat(hasWon("d", true))
                .as("the voters are a, b and c: has b won with the votes of b and d?")
                .isFalse();
    }

    @Test
    @Order(8)
    void countsItsOwnVoteOnlyWhenThatIsStored() {
        candidate.startElection();

        assertThat(hasWon("a", true))
                .as(
                        "has b won with a's vote, while its own is not on its disk? Its own counts"
                                + " when its reply arrives")
                .isFalse();
        assertThat(hasWon("b", true)).as("has b won when its own vote has arrived, too?").isTrue();
    }

    @Test
    @Order(9)
    void startsFromNothingInEachElection() {
        hasWon("a", true);
        Candidate next = new Candidate(state);
        next.startElection();

        assertThat(next.hasWon(new RequestVote.Reply(4, "b", true)))
                .as("has b won term 4 with its own vote, and a's vote of term 3?")
                .isFalse();
    }

    @Test
    @Order(10)
    void winsWithLargeNumbers() {
        ServerState old = far(0);
        Candidate late = new Candidate(old);
        late.startElection();

        assertThat(old.takeMessagesOnceStored())
                .as("b was in term %s. %s", FAR + 1, LARGE)
                .contains(new OutgoingMessage("a", new RequestVote(FAR + 2, "b", FAR, FAR)));
        late.hasWon(new RequestVote.Reply(FAR + 2, "b", true));
        assertThat(late.hasWon(new RequestVote.Reply(FAR + 2, "a", true)))
                .as("has b won term %s with the votes of a and b? %s", FAR + 2, LARGE)
                .isTrue();
    }

    private boolean hasWon(String voter, boolean granted) {
        return candidate.hasWon(new RequestVote.Reply(state.currentTerm(), voter, granted));
    }
}
