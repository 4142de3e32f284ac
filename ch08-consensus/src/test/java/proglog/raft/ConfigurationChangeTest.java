package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ConnectedServers.command;

import org.junit.jupiter.api.Test;

/// Voters change one at a time, and only when nothing else can still be agreed on.
final class ConfigurationChangeTest {

    private final ConnectedServers servers = new ConnectedServers("a", "b", "c");

    @Test
    void aNewServerVotesWhenItHasCaughtUp() {
        Raft leader = servers.elect("a");
        leader.propose(command("x"));
        servers.settle();
        servers.start("d", VoterSet.NONE);

        assertThat(leader.addVoter("d")).as("whether the change begins").isTrue();
        assertThat(leader.log().voters().servers()).doesNotContain("d");
        servers.settle();

        assertThat(leader.log().voters()).isEqualTo(VoterSet.of("a", "b", "c", "d"));
        assertThat(servers.get("d").log().voters()).isEqualTo(leader.log().voters());
        assertThat(servers.applied("d")).containsExactly("x");
    }

    @Test
    void aSecondChangeWaitsUntilTheFirstIsCommitted() {
        Raft leader = servers.elect("a");

        assertThat(leader.removeVoter("c")).as("whether the change begins").isTrue();
        assertThat(leader.removeVoter("b")).as("whether the change begins").isFalse();
        servers.settle();

        assertThat(leader.removeVoter("b")).as("whether the change begins").isTrue();
    }

    @Test
    void aNewLeaderChangesNothingBeforeItHasCommittedAnEntryOfItsTerm() {
        ServerState state = ServerStates.inTerm(3, 1, 2);
        state.commitUpTo(2);
        Leader leader = new Leader(state);
        leader.startTerm();
        ConfigurationChange change = new ConfigurationChange(state, leader);

        assertThat(change.remove("c")).as("whether the change begins").isFalse();

        leader.receive(new AppendEntries.Reply(3, "a", true, 3, 1));
        leader.receive(new AppendEntries.Reply(3, "b", true, 3, 0));
        assertThat(change.remove("c")).as("whether the change begins").isTrue();
    }

    @Test
    void aLeaderThatLosesItsVoteStepsDownWhenThatIsCommitted() {
        Raft leader = servers.elect("a");

        assertThat(leader.removeVoter("a")).as("whether the change begins").isTrue();
        assertThat(leader.role()).isEqualTo(RaftRole.LEADER);
        servers.settle();
        servers.pass(3_000);

        assertThat(leader.role()).isEqualTo(RaftRole.FOLLOWER);
        assertThat(servers.get("b").leaderId()).isIn("b", "c");
        assertThat(servers.get("b").log().voters()).isEqualTo(VoterSet.of("b", "c"));
    }

    @Test
    void aServerGetsNoEntriesAfterItsRemovalIsCommitted() {
        Raft leader = servers.elect("a");
        leader.propose(command("x"));
        servers.settle();

        assertThat(leader.removeVoter("c")).as("whether the change begins").isTrue();
        servers.settle();
        leader.propose(command("y"));
        servers.settle();

        assertThat(leader.matchIndexes()).containsOnlyKeys("b");
        assertThat(servers.applied("b")).containsExactly("x", "y");
        assertThat(servers.applied("c")).containsExactly("x");
    }

    @Test
    void theLastVoterKeepsItsVote() {
        ConnectedServers alone = new ConnectedServers("a");

        assertThat(alone.elect("a").removeVoter("a")).as("whether the change begins").isFalse();
    }
}
