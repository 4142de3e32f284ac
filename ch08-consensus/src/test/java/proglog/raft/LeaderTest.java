package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.ServerStates.inTerm;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

/// A leader sends its followers what they lack.
final class LeaderTest {

    private static final LogEntry.Command COMMAND = new LogEntry.Command(Bytes.utf8("x"));

    @Test
    void beginsItsTermWithABlankEntryForEverybody() {
        ServerState state = inTerm(3, 1, 2);

        started(state).replicate();

        LogEntry blank = new LogEntry(3, 3, new LogEntry.Blank());
        assertThat(state.log().get(3)).isEqualTo(blank);
        assertThat(state.takeMessages())
                .containsExactly(
                        new OutgoingMessage(
                                "a", new AppendEntries(3, "b", 2, 2, List.of(blank), 0, 1)),
                        new OutgoingMessage(
                                "c", new AppendEntries(3, "b", 2, 2, List.of(blank), 0, 2)));
    }

    @Test
    void sendsTheNextEntriesTogetherWhenTheLastOnesAreAnswered() {
        ServerState state = inTerm(3);
        Leader leader = started(state);
        leader.replicate();
        state.takeMessages();

        leader.append(COMMAND);
        leader.append(COMMAND);
        leader.replicate();
        assertThat(state.takeMessages()).isEmpty();

        leader.receive(new AppendEntries.Reply(3, "a", true, 1, 1));
        leader.replicate();
        assertThat(state.takeMessages())
                .singleElement()
                .extracting(OutgoingMessage::message)
                .isEqualTo(new AppendEntries(3, "b", 1, 3, state.log().from(2, 9999), 0, 3));
    }

    @Test
    void sendsASnapshotInPartsInThePlaceOfDiscardedEntries() {
        ServerState state = inTerm(3, 1, 1);
        Bytes data = Bytes.wrap(new byte[RaftConfig.DEFAULT.maxMessageBytes() + 1]);
        state.log().compact(new Snapshot(2, 1, ServerStates.VOTERS, data));
        Leader leader = started(state);
        leader.receive(new AppendEntries.Reply(3, "a", false, 0, 1));

        leader.replicate();
        InstallSnapshot first = (InstallSnapshot) state.takeMessages().getFirst().message();
        assertThat(first.offset()).isZero();
        assertThat(first.done()).as("whether the first part is the last").isFalse();

        int length = first.data().length();
        leader.receive(new InstallSnapshot.Reply(3, "a", 2, length, first.call()));
        leader.replicate();
        InstallSnapshot second = (InstallSnapshot) state.takeMessages().getFirst().message();
        assertThat(second.offset()).isEqualTo(length);
        assertThat(second.done()).as("whether the second part is the last").isTrue();
    }

    @Test
    void sendsAHeartbeatWhenItIsDue() {
        ServerState state = inTerm(3);
        Leading leading = Leading.startTerm(state);
        leading.tick();
        assertThat(state.takeMessages()).hasSize(2);
        assertThat(leading.leader().calls().heartbeatMillis()).isEqualTo(100);

        state.timer().advanceTo(99);
        leading.tick();
        assertThat(state.takeMessages()).isEmpty();
        state.timer().advanceTo(100);
        leading.tick();
        assertThat(state.takeMessages()).hasSize(2);
    }

    @Test
    void handsOverOnlyToAnotherVoterAndForOneElectionTimeout() {
        ServerState state = inTerm(3);
        Leading leading = Leading.startTerm(state);
        assertThat(leading.transferTo("b")).as("to itself").isFalse();
        assertThat(leading.transferTo("a")).as("to another voter").isTrue();

        state.timer().advanceTo(999);
        assertThat(leading.takesProposals()).isFalse();
        assertThat(leading.mayGoOn()).as("whether it leads on without a response").isTrue();
        state.timer().advanceTo(1000);
        assertThat(leading.takesProposals()).isTrue();
        assertThat(leading.mayGoOn()).as("whether it leads on without a response").isFalse();
    }

    @Test
    void beginsAgainWhenItHasALaterSnapshot() {
        ServerState state = inTerm(3, 1, 1);
        Bytes data = Bytes.utf8("state");
        state.log().compact(new Snapshot(1, 1, ServerStates.VOTERS, data));
        SnapshotSender sender = new SnapshotSender(state);
        sender.sendChunk("a", 1);
        sender.receive(new InstallSnapshot.Reply(3, "a", 1, 2, 1));
        Snapshot later = new Snapshot(2, 1, ServerStates.VOTERS, data);
        state.log().compact(later);

        sender.sendChunk("a", 2);

        assertThat(state.takeMessages().getLast().message())
                .isEqualTo(new InstallSnapshot(3, "b", later, 2));
    }

    private static Leader started(ServerState state) {
        Leader leader = new Leader(state);
        leader.startTerm();
        return leader;
    }
}
