package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.FAR;
import static proglog.raft.ServerStates.LARGE;
import static proglog.raft.ServerStates.answerTo;
import static proglog.raft.ServerStates.inTerm;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.Bytes;

/// A server gives up what it was when it learns that others are further.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ServerRulesTest {

    private static final long LATE_MILLIS = 5000; // every election timeout has elapsed

    private final ServerState state = inTerm(3);
    private final ServerRules rules = new ServerRules(state);

    @ParameterizedTest(name = "as {0}")
    @Order(1)
    @EnumSource
    void aReplyOfALaterTermMakesAFollower(RaftRole role) {
        become(role);

        rules.receive(new AppendEntries.Reply(9, "a", false, 0, 1));

        assertThat(state.currentTerm()).as("b's term after a reply of term 9").isEqualTo(9);
        assertThat(role())
                .as("b's role after a reply of a later term")
                .isEqualTo(RaftRole.FOLLOWER);
        assertThat(state.leaderId()).as("the leader that b knows in term 9").isEmpty();
    }

    @ParameterizedTest(name = "as {0}")
    @Order(2)
    @EnumSource
    void aRequestOfALaterTermIsAnsweredInThatTerm(RaftRole role) {
        become(role);

        rules.receive(new RequestVote(9, "a", 7, 8));

        assertThat(answerTo("a", state))
                .as("b has voted in term 4, and a asks in term 9 with a better log")
                .isEqualTo(new RequestVote.Reply(9, "b", true));
        assertThat(role()).as("b's role after it has voted for a").isEqualTo(RaftRole.FOLLOWER);
    }

    @Test
    @Order(3)
    void anAnswerOfAnEarlierTermChangesNothing() {
        become(RaftRole.CANDIDATE);

        rules.receive(new RequestVote.Reply(3, "a", true));
        rules.receive(new RequestVote.Reply(3, "c", true));

        assertThat(role())
                .as("b is a candidate in term 4, and two votes of term 3 arrive late; its role")
                .isEqualTo(RaftRole.CANDIDATE);
    }

    @Test
    @Order(4)
    void aLeaderCountsNoAnswerOfAnEarlierTerm() {
        become(RaftRole.LEADER);

        rules.receive(new AppendEntries.Reply(3, "a", true, 1, 1));
        rules.receive(new AppendEntries.Reply(3, "c", true, 1, 1));

        assertThat(state.commitIndex())
                .as(
                        "b leads term 4, and two answers of term 3 arrive late, which are about"
                                + " another entry; the commit index")
                .isZero();
    }

    @ParameterizedTest(name = "as {0}")
    @Order(5)
    @EnumSource(names = {"FOLLOWER", "PRE_CANDIDATE", "CANDIDATE"})
    void followsTheLeaderOfItsTerm(RaftRole role) {
        become(role);

        rules.receive(heartbeat(4));

        assertThat(role())
                .as("b's role after a heartbeat from the leader of its term")
                .isEqualTo(RaftRole.FOLLOWER);
        assertThat(state.leaderId()).as("the leader that b has noted with follow").isEqualTo("a");
        assertThat(state.timer().hasHeardLeaderLately())
                .as(
                        "b must tell its timer with heardLeader, or it helps to depose a leader"
                                + " that works")
                .isTrue();
    }

    @Test
    @Order(6)
    void hearsItsLeaderInEveryRequest() {
        become(RaftRole.FOLLOWER);
        rules.receive(heartbeat(4));

        state.timer().advanceTo(2 * LATE_MILLIS);
        rules.receive(heartbeat(4));
        assertThat(state.timer().hasElapsed())
                .as("b must call heardLeader with every heartbeat, also if it follows already")
                .isFalse();

        state.timer().advanceTo(3 * LATE_MILLIS);
        var part = new InstallSnapshot(4, "a", 9, 4, ServerStates.VOTERS, 0, Bytes.EMPTY, false, 2);
        rules.receive(part);
        assertThat(state.timer().hasElapsed())
                .as("b must call heardLeader with a part of a snapshot, too")
                .isFalse();
    }

    @ParameterizedTest(name = "as {0}")
    @Order(7)
    @EnumSource(names = {"FOLLOWER", "PRE_CANDIDATE", "CANDIDATE"})
    void keepsItsVoteWhenItFollowsInTheSameTerm(RaftRole role) {
        become(role);
        String vote = state.votedFor();

        rules.receive(heartbeat(4));

        assertThat(state.votedFor())
                .as(
                        "b has voted in term 4, and then hears the leader of that term. Without its"
                                + " vote it could help a late candidate to win term 4, too")
                .isEqualTo(vote);
    }

    @ParameterizedTest(name = "as {0}")
    @Order(8)
    @EnumSource
    void aLeaderOfAnEarlierTermIsNotFollowed(RaftRole role) {
        become(role);
        String leader = state.leaderId();

        rules.receive(heartbeat(3));

        assertThat(role())
                .as("b is in term 4; its role after a heartbeat of term 3")
                .isEqualTo(role);
        assertThat(state.leaderId()).as("the leader that b knows after that").isEqualTo(leader);
        assertThat(state.timer().hasElapsed())
                .as("a leader of an earlier term must not reset b's timer")
                .isTrue();
        assertThat(answerTo("a", state).term())
                .as("the term in b's answer, from which a learns that it leads no more")
                .isEqualTo(4);
    }

    @Test
    @Order(9)
    void aLeaderThatStepsDownWaitsForAnother() {
        become(RaftRole.LEADER);

        rules.becomeFollower();

        assertThat(role()).as("b's role after becomeFollower").isEqualTo(RaftRole.FOLLOWER);
        assertThat(state.leaderId()).as("the leader that b knows after it has led").isEmpty();
        assertThat(state.timer().hasElapsed())
                .as("a leader that steps down must reset its timer, or it is a candidate at once")
                .isFalse();
        assertThat(state.currentTerm()).as("b's term after it has stepped down").isEqualTo(4);
        assertThat(state.votedFor()).as("b's vote, which lasts for the whole term").isEqualTo("b");
    }

    @Test
    @Order(10)
    void aLeaderThatLearnsOfALaterTermWaitsForAnother() {
        become(RaftRole.LEADER);

        rules.receive(new AppendEntries.Reply(9, "a", false, 0, 1));

        assertThat(state.timer().hasElapsed())
                .as(
                        "b has led, and hears of term 9. It must reset its timer, as becomeFollower"
                                + " does, or it is a candidate at once")
                .isFalse();
    }

    @ParameterizedTest(name = "as {0}")
    @Order(11)
    @EnumSource(names = {"FOLLOWER", "PRE_CANDIDATE", "CANDIDATE"})
    void aServerThatDidNotLeadKeepsItsTimeoutInALaterTerm(RaftRole role) {
        become(role);

        rules.receive(new RequestVote.Reply(9, "a", false));

        assertThat(state.timer().hasElapsed())
                .as(
                        "a later term alone must not reset b's timer, or a candidate that cannot"
                                + " win delays those that can")
                .isTrue();
    }

    @Test
    @Order(12)
    void aMajorityHasAnsweredWithinAnElectionTimeout() {
        state.timer().advanceTo(LATE_MILLIS);
        LeaderCalls calls = new LeaderCalls(state);

        state.timer().advanceTo(LATE_MILLIS + 900);
        assertThat(calls.hasMajority())
                .as("the timeout is 1000 ms: may b lead on 900 ms after its election?")
                .isTrue();

        calls.answered("a", 1);
        state.timer().advanceTo(LATE_MILLIS + 1800);
        assertThat(calls.hasMajority())
                .as("may b lead on if a answered 900 ms ago, and c never?")
                .isTrue();

        state.timer().advanceTo(LATE_MILLIS + 2000);
        assertThat(calls.hasMajority())
                .as("may b lead on if a answered 1100 ms ago, and c never?")
                .isFalse();
    }

    @Test
    @Order(13)
    void aLeaderThatNoServerAnswersStepsDown() {
        ConnectedServers servers = new ConnectedServers("a", "b", "c");
        Raft leader = servers.elect("a");
        servers.cutOff("a");

        servers.pass(3_000);

        assertThat(leader.role())
                .as("a's role after it was cut off for three election timeouts")
                .isNotEqualTo(RaftRole.LEADER);
        assertThat(leader.leaderId()).as("the leader that a knows then").isEmpty();
        assertThat(servers.get("b").leaderId()).as("the leader of b and c").isIn("b", "c");
    }

    @Test
    @Order(14)
    void comparesLargeTerms() {
        for (long term : List.of(1000L, FAR, FAR + 1, FAR + 1 + (1L << 32))) {
            rules.receive(new RequestVote.Reply(term, "a", false));
            rules.receive(heartbeat(term));

            assertThat(state.currentTerm()).as("b's term. %s", LARGE).isEqualTo(term);
            assertThat(state.leaderId())
                    .as("the leader that b knows after a heartbeat of term %s. %s", term, LARGE)
                    .isEqualTo("a");
        }
    }

    @Test
    @Order(15)
    void measuresTheSilenceAfterWeeks() {
        long weeks = 1L << 32;
        state.timer().advanceTo(weeks);
        LeaderCalls calls = new LeaderCalls(state);
        calls.answered("a", 1);
        assertThat(calls.hasMajority())
                .as("may b lead on if a has just answered, at %s ms? A time needs a long", weeks)
                .isTrue();

        state.timer().advanceTo(2 * weeks);
        assertThat(calls.hasMajority())
                .as("may b lead on if a answered %s ms ago? A time needs a long", weeks)
                .isFalse();
    }

    // Leaves b in term 4 with its vote given, its timeout elapsed, and nothing to send.
    private void become(RaftRole role) {
        if (role == RaftRole.FOLLOWER || role == RaftRole.PRE_CANDIDATE) {
            state.enterTerm(4);
            state.voteFor("a");
        } else {
            rules.receive(new TimeoutNow(3, "c"));
        }
        if (role == RaftRole.PRE_CANDIDATE) {
            rules.electionTimeout();
        } else if (role == RaftRole.LEADER) {
            rules.receive(new RequestVote.Reply(4, "a", true));
            rules.receive(new RequestVote.Reply(4, "b", true));
        }
        assertThat(role())
                .as(
                        "b's role; receive gives requests to answer, and replies of its term to"
                                + " evaluate")
                .isEqualTo(role);
        state.timer().advanceTo(LATE_MILLIS);
        state.takeMessages();
        state.takeMessagesOnceStored();
    }

    private RaftRole role() {
        return switch (rules.role()) {
            case Follower _ -> RaftRole.FOLLOWER;
            case PreCandidate _ -> RaftRole.PRE_CANDIDATE;
            case Candidate _ -> RaftRole.CANDIDATE;
            case Leading _ -> RaftRole.LEADER;
        };
    }

    private static AppendEntries heartbeat(long term) {
        return new AppendEntries(term, "a", 0, 0, List.of(), 0, 1);
    }
}
