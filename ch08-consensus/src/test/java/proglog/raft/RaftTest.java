package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ConnectedServers.command;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Servers together do what a program relies on.
final class RaftTest {

    private final ConnectedServers servers = new ConnectedServers("a", "b", "c");

    @Test
    void allServersApplyWhatTheLeaderWasAskedToAppend() {
        Raft leader = servers.elect("a");

        assertThat(leader.propose(command("x"))).hasValue(2);
        assertThat(leader.propose(command("y"))).hasValue(3);
        servers.settle();

        assertThat(servers.applied("a")).containsExactly("x", "y");
        assertThat(servers.applied("b")).containsExactly("x", "y");
        assertThat(servers.applied("c")).containsExactly("x", "y");
        assertThat(servers.get("b").propose(command("z"))).isEmpty();
        assertThat(servers.get("b").leaderId()).isEqualTo("a");
    }

    @Test
    void manyProposalsTakeOneMessageToEachFollowerAndOneWrite() {
        Raft leader = servers.elect("a");
        for (int i = 0; i < 100; i++) {
            leader.propose(command("x" + i));
        }

        Output output = leader.output();

        assertThat(output.messages()).hasSize(2);
        assertThat(output.entries()).hasSize(100);
        assertThat(leader.output().messages()).isEmpty();
    }

    @Test
    void aServerAloneCommitsOnlyWhatIsStored() {
        PersistentState stored = PersistentState.initial(VoterSet.of("a"));
        Raft raft = new Raft("a", stored, RaftConfig.DEFAULT, new SplittableRandom(1), 0);
        raft.tick(raft.wakeAtMillis());

        Output vote = raft.output();
        assertThat(raft.role())
                .as("the only voter, before its vote is stored")
                .isEqualTo(RaftRole.CANDIDATE);
        raft.stored(vote);
        Output blank = raft.output();
        assertThat(raft.role())
                .as("the only voter, once its vote is stored")
                .isEqualTo(RaftRole.LEADER);
        assertThat(raft.commitIndex())
                .as("the commit index before the first entry is stored")
                .isZero();
        raft.stored(blank);
        assertThat(raft.output().committed())
                .as("what is committed once it is stored")
                .containsExactlyElementsOf(blank.entries());
    }

    @Test
    void aServerThatWasCutOffDoesNotDeposeALeaderThatWorks() {
        Raft leader = servers.elect("a");
        long term = leader.currentTerm();
        servers.cutOff("c");
        servers.pass(10_000);

        servers.reconnect("c");
        servers.pass(2_000);

        assertThat(leader.role()).isEqualTo(RaftRole.LEADER);
        assertThat(leader.currentTerm()).isEqualTo(term);
        assertThat(servers.get("c").leaderId()).isEqualTo("a");
    }

    @Test
    void anyServerLearnsWhatItMustHaveAppliedBeforeARead() {
        Raft leader = servers.elect("a");
        leader.propose(command("x"));
        servers.settle();

        assertThat(leader.read(1)).as("whether a leader is known").isTrue();
        assertThat(servers.get("b").read(2)).as("whether a leader is known").isTrue();
        servers.settle();

        assertThat(servers.reads())
                .containsExactlyInAnyOrder(
                        new ReadIndex.Reply(1, "a", 1, 2), new ReadIndex.Reply(1, "a", 2, 2));
    }

    @Test
    void aLeaderThatWasCutOffAnswersNoRead() {
        Raft leader = servers.elect("a");
        servers.cutOff("a");

        assertThat(leader.read(1)).as("whether a leader is known").isTrue();
        servers.settle();

        assertThat(servers.reads()).isEmpty();
    }

    @Test
    void anAnswerToACallOfAnEarlierTermConfirmsNoRead() {
        Raft leader = servers.elect("a");
        servers.pass(5_000); // many calls
        leader.read(1);
        List<OutgoingMessage> late = leader.output().messages();
        leader.transferLeadership("b");
        servers.settle();
        servers.get("b").transferLeadership("a");
        servers.settle();
        late.forEach(call -> servers.get(call.to()).receive(call.message()));
        servers.settle();
        servers.cutOff("a");

        leader.read(2);
        servers.settle();

        assertThat(late).hasSize(2);
        assertThat(leader.role()).isEqualTo(RaftRole.LEADER);
        assertThat(servers.reads()).extracting(ReadIndex.Reply::read).doesNotContain(2L);
    }

    @Test
    void handsOverLeadershipAndTakesNoProposalsMeanwhile() {
        Raft leader = servers.elect("a");

        assertThat(leader.transferLeadership("b")).as("whether the handover begins").isTrue();
        assertThat(leader.propose(command("x"))).isEmpty();
        servers.settle();

        assertThat(servers.get("b").role()).isEqualTo(RaftRole.LEADER);
        assertThat(leader.role()).isEqualTo(RaftRole.FOLLOWER);
    }

    @Test
    void takesProposalsAgainWhenNoServerTookOver() {
        Raft leader = servers.elect("a");
        servers.cutOff("b");
        leader.transferLeadership("b");

        servers.pass(1_000);

        assertThat(leader.propose(command("x"))).isPresent();
    }
}
