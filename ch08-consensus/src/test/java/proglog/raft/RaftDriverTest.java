package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.raft.RaftServer.ELECTION_TICKS;
import static proglog.raft.RaftServer.HEARTBEAT_TICKS;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

final class RaftDriverTest {

    private static final Bytes X = Bytes.utf8("x");

    private final ScriptedServer server = new ScriptedServer();
    private final RaftDriver raft = server.raft;

    @Test
    void startsItsServerWithWhatTheDiskHas() {
        var snapshot = new Snapshot(2, 1, ServerStates.VOTERS, X);
        var disk = new PersistentState(3, "b", snapshot, ServerStates.entries(3, 2));

        var started = new ScriptedServer(disk, new RaftConfig(1000, 100, 100, true));

        assertThat(started.start.log()).isEqualTo(disk.entries());
        assertThat(started.start.maxEntries()).isEqualTo(5);
        assertThat(started.raft.id()).isEqualTo("a");
        assertThat(started.raft.votedFor()).isEqualTo("b");
        assertThat(started.raft.commitIndex()).isEqualTo(2);
        assertThat(started.raft.role()).isEqualTo(RaftRole.FOLLOWER);
    }

    @Test
    void ticksTwentyTimesInAnElectionTimeout() {
        raft.tick(149);
        assertThat(server.ticks).isZero();

        raft.tick(150);
        assertThat(raft.activity()).isEqualTo(new RaftDriver.Activity(server, 1, 0, 0, 32));
        assertThat(server.ticks).isOne();
        assertThat(raft.wakeAtMillis()).isEqualTo(200);
    }

    @Test
    void followsTheLeaderOfItsTermUntilTheNextTerm() {
        server.host.writeTerm(2, "a");
        raft.receive(heartbeat(1));
        assertThat(raft.role()).isEqualTo(RaftRole.CANDIDATE);
        assertThat(raft.leaderId()).isEmpty();

        raft.receive(heartbeat(2));
        assertThat(raft.role()).isEqualTo(RaftRole.FOLLOWER);
        assertThat(raft.leaderId()).isEqualTo("b");
        assertThat(raft.matchIndexes()).isEmpty();

        server.onTick = () -> server.host.writeTerm(3, "a");
        server.pass(1);
        assertThat(raft.leaderId()).isEmpty();
    }

    @Test
    void hidesARemovedCandidateFromItsServerWhileALeaderIsHeard() {
        var removed = new RequestVote(1, "x", 0, 0);
        var voter = new RequestVote(1, "c", 0, 0);
        server.pass(3);
        raft.receive(heartbeat(1));
        server.pass(ELECTION_TICKS - 1);

        List.of(removed, voter, new PreVote(1, "c", 0, 0)).forEach(raft::receive);
        server.pass(1);
        raft.receive(removed);
        server.lead();
        raft.receive(removed);

        assertThat(server.received).containsExactly(heartbeat(1), voter, removed);
    }

    @Test
    void ticksAChosenSuccessorUntilItStartsAnElection() {
        raft.receive(new TimeoutNow(0, "b"));
        assertThat(server.ticks).isEqualTo(2 * ELECTION_TICKS + 1);

        server.ticks = 0;
        server.onTick = () -> server.host.writeTerm(1, "a");
        raft.receive(new TimeoutNow(0, "b"));
        raft.receive(new TimeoutNow(0, "b"));
        assertThat(server.ticks).isOne();
    }

    @Test
    void takesProposalsOnlyAsALeaderWhoseTermIsStored() {
        assertThat(raft.propose(X)).isEmpty();
        server.host.writeTerm(1, "a");
        server.onPropose = server::write;
        server.write(new LogEntry.Blank());
        assertThat(raft.propose(X)).isEmpty();

        server.settle();

        assertThat(raft.leaderId()).isEqualTo("a");
        assertThat(raft.propose(X)).hasValue(2);
    }

    @Test
    void reportsAServerThatDoesNotDoWhatProposeReturns() {
        server.lead();

        server.onPropose = _ -> true;
        assertThatThrownBy(() -> raft.propose(X))
                .hasMessageStartingWith("propose returns true, and has not written index 2");
        server.onPropose = _ -> false;
        assertThatThrownBy(() -> raft.propose(X))
                .hasMessageStartingWith("propose returns false, and has not written index 2");
        server.onPropose = content -> !server.write(content);
        assertThatThrownBy(() -> raft.propose(X))
                .hasMessageStartingWith("propose returns false, and has written index 2");
    }

    @Test
    void aFollowerAsksItsLeaderBeforeARead() {
        assertThat(raft.read(6)).isFalse();
        raft.receive(heartbeat(1));
        assertThat(raft.read(7)).isTrue();
        assertThat(server.settle()).containsExactly(to("b", new ReadIndex(1, "a", 7)));

        raft.receive(new ReadIndex.Reply(1, "b", 7, 4));

        assertThat(raft.output().reads()).containsExactly(new ReadIndex.Reply(1, "b", 7, 4));
    }

    @Test
    void aLeaderAnswersReadsWhenOneLaterEntryIsCommitted() {
        server.lead();
        server.commit();
        assertThat(raft.read(7)).isTrue();
        raft.receive(new ReadIndex(1, "b", 8));
        assertThat(server.settle()).isEmpty();
        assertThat(server.reads).isEmpty();

        server.commit();

        assertThat(server.settle()).containsExactly(to("b", new ReadIndex.Reply(1, "a", 8, 2)));
        assertThat(server.reads).containsExactly(new ReadIndex.Reply(1, "a", 7, 2));
        assertThat(raft.log().lastIndex()).isEqualTo(2);
    }

    @Test
    void aReadThatIsAskedAgainWaitsForItsFirstEntry() {
        server.lead();
        server.commit();

        for (int i = 0; i < 3; i++) {
            raft.read(7);
            server.settle();
        }
        server.commit();
        server.settle();

        assertThat(raft.log().lastIndex()).isEqualTo(2);
        assertThat(server.reads).containsExactly(new ReadIndex.Reply(1, "a", 7, 2));
    }

    @Test
    void forgetsReadsAndMatchIndexesWithItsTerm() {
        server.lead();
        raft.read(7);
        server.settle();
        raft.receive(stored("b", 1));
        raft.receive(new AppendEntries.Reply(1, "c", false, 1, 0));
        assertThat(raft.matchIndexes()).isEqualTo(Map.of("b", 1L, "c", 0L));

        server.lead();
        raft.receive(stored("c", 1));
        server.commit();
        server.commit();
        server.settle();

        assertThat(server.reads).isEmpty();
        assertThat(raft.matchIndexes()).isEqualTo(Map.of("b", 0L, "c", 0L));
    }

    @Test
    void changesOneVoterAtATimeOnceAnEntryOfItsTermIsCommitted() {
        assertThat(raft.addVoter("d")).isFalse();
        server.lead();
        assertThat(raft.addVoter("d")).isFalse();
        server.commit();
        assertThat(raft.addVoter("b")).isFalse();
        assertThat(raft.removeVoter("a")).isFalse();
        assertThat(raft.removeVoter("d")).isFalse();

        assertThat(raft.addVoter("d")).isTrue();
        assertThat(raft.removeVoter("b")).isFalse();
        server.settle();
        server.commit();
        assertThat(raft.removeVoter("b")).isTrue();

        assertThat(raft.log().voters()).isEqualTo(VoterSet.of("a", "c", "d"));
    }

    @Test
    void tellsItsSuccessorOnceWhenThatHasCaughtUp() {
        assertThat(raft.transferLeadership("b")).isFalse();
        server.lead();
        assertThat(raft.transferLeadership("a")).isFalse();
        assertThat(raft.transferLeadership("b")).isTrue();
        assertThat(server.settle()).isEmpty();

        raft.receive(stored("b", 1));

        assertThat(server.settle()).containsExactly(to("b", new TimeoutNow(1, "a")));
    }

    @Test
    void givesUpATransferAfterAnElectionTimeout() {
        server.lead();
        raft.transferLeadership("b");
        server.pass(ELECTION_TICKS - 1);
        assertThat(raft.propose(X)).isEmpty();

        server.pass(1);
        raft.receive(stored("b", 1));

        assertThat(server.settle()).isEmpty();
        assertThat(raft.propose(X)).hasValue(2);
    }

    @Test
    void asksItsServerToCompactOnlyForALaterSnapshotAndChecksThat() {
        server.lead();
        raft.propose(X);
        server.commit();
        server.commit();
        Snapshot first = new Snapshot(1, 1, ServerStates.VOTERS, X);

        raft.compact(first);
        raft.compact(raft.snapshot(1, Bytes.EMPTY));

        assertThat(raft.log().snapshot()).isEqualTo(first);
        server.compacts = false;
        assertThatThrownBy(() -> raft.compact(raft.snapshot(2, X)))
                .hasMessageEndingWith("up to index 2. The written one ends at index 1");
    }

    @Test
    void sendsALargeSnapshotInChunksUntilItIsAcknowledged() {
        server.lead();
        Bytes data = Bytes.wrap(new byte[SnapshotChunks.CHUNK_BYTES + 1]);
        var snapshot = new Snapshot(1, 1, ServerStates.VOTERS, data);
        server.host.send("b", new InstallSnapshot(1, "a", snapshot, 0));
        assertThat(server.settle()).hasSize(1);

        raft.receive(new InstallSnapshot.Reply(1, "b", 1, SnapshotChunks.CHUNK_BYTES, 0));
        assertThat(server.settle()).hasSize(1);
        server.pass(HEARTBEAT_TICKS);
        assertThat(server.settle())
                .containsExactly(to("b", new AppendEntries(1, "a", 1, 1, List.of(), 1, 0)));

        raft.receive(stored("b", 1));
        server.pass(HEARTBEAT_TICKS);
        assertThat(server.settle()).isEmpty();
    }

    @Test
    void aStartWithoutASnapshotBeginsWithTheFounders() {
        var start =
                new RaftServer.Start(
                        "a", List.of("a", "b", "c"), 0, "", List.of(), 32, server.start.random());

        assertThat(start).isEqualTo(server.start);
    }

    private static Message heartbeat(long term) {
        return new AppendEntries(term, "b", 0, 0, List.of(), 0, 0);
    }

    private static Message stored(String follower, long index) {
        return new AppendEntries.Reply(1, follower, true, index, 0);
    }

    private static OutgoingMessage to(String name, Message message) {
        return new OutgoingMessage(name, message);
    }
}
