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
    void aVoterReturnsWithAnEmptyDiskDespiteLateRepliesOfItsEarlierStay() {
        Raft leader = servers.elect("a");
        leader.propose(command("x"));
        servers.settle();
        leader.removeVoter("c");
        servers.settle();
        servers.start("c", VoterSet.NONE);

        leader.addVoter("c");
        servers.deliveredFrom("c").forEach(leader::receive);

        assertThat(leader.matchIndexes()).containsEntry("c", 0L);
        servers.pass(1_000);
        assertThat(servers.applied("c")).containsExactly("x");
        assertThat(leader.log().voters().servers()).contains("c");
    }

    @Test
    void theLastVoterKeepsItsVote() {
        ConnectedServers alone = new ConnectedServers("a");

        assertThat(alone.elect("a").removeVoter("a")).as("whether the change begins").isFalse();
    }

    @Test
    void givesUpAddingAServerThatIsRemoved() {
        Raft leader = servers.elect("a");
        assertThat(leader.addVoter("b")).as("whether a voter is added").isFalse();
        assertThat(leader.removeVoter("d")).as("whether a stranger is removed").isFalse();
        assertThat(servers.get("b").addVoter("d")).as("whether a follower adds").isFalse();
        leader.addVoter("d");

        assertThat(leader.removeVoter("d")).as("whether it gives up").isTrue();

        assertThat(leader.matchIndexes()).containsOnlyKeys("b", "c");
    }

    @Test
    void aServerThatTookAnElectionTimeoutToCatchUpNeedsAnotherRound() {
        ServerState state = ServerStates.inTerm(3);
        Leader leader = new Leader(state);
        leader.startTerm();
        state.commitUpTo(1);
        ConfigurationChange change = new ConfigurationChange(state, leader);
        state.timer().advanceTo(5000);
        change.add("d");
        change.proceed();
        state.timer().advanceTo(6000);
        leader.receive(new AppendEntries.Reply(3, "d", true, 1, 1));

        change.proceed();
        assertThat(state.voters()).isEqualTo(ServerStates.VOTERS);

        change.proceed();
        assertThat(state.voters()).isEqualTo(VoterSet.of("a", "b", "c", "d"));
    }

    @Test
    void aServerThatKnowsNoLeaderBeginsNothing() {
        Raft server = servers.get("b");

        assertThat(server.removeVoter("c")).as("whether a change begins").isFalse();
        assertThat(server.transferLeadership("c")).as("whether a handover begins").isFalse();
        assertThat(server.read(1)).as("whether a read begins").isFalse();
    }

    @Test
    void aServerThatWaitsToBeAddedStartsNoElection() {
        servers.start("d", VoterSet.NONE);
        Raft waiting = servers.get("d");
        long due = waiting.wakeAtMillis();

        waiting.tick(due);

        assertThat(waiting.role()).isEqualTo(RaftRole.FOLLOWER);
        assertThat(waiting.wakeAtMillis()).isGreaterThan(due);
    }
}
