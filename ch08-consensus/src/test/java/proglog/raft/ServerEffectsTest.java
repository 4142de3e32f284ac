package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static proglog.raft.ServerStates.VOTERS;
import static proglog.raft.ServerStates.entries;

import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

final class ServerEffectsTest {

    private final ScriptedServer server = new ScriptedServer();
    private final RaftServer.Host host = server.host;
    private final RaftDriver raft = server.raft;

    @Test
    void holdsBackWhatFollowsAWriteUntilTheDiskHasIt() {
        var early = new OutgoingMessage("b", new RequestVote.Reply(0, "a", false));
        var late = new OutgoingMessage("c", new RequestVote.Reply(1, "a", true));
        host.send("b", early.message());
        host.writeTerm(1, "c");
        host.writeEntries(entries(1, 1));
        host.send("c", late.message());
        server.commit();

        Output first = raft.output();
        assertThat(first.votedFor()).isEqualTo("c");
        assertThat(first.messages()).containsExactly(early);
        assertThat(first.committed()).isEmpty();
        assertThat(raft.output().messagesOnceStored()).as("without a further effect").isEmpty();
        raft.stored(first);

        Output second = raft.output();
        assertThat(second.messages()).containsExactly(late);
        assertThat(second.committed()).isEqualTo(entries(1, 1));
        assertThat(raft.activity().effects()).isEqualTo(5);
    }

    @Test
    void writesOnlyWhatChangesTheDisk() {
        host.writeTerm(1, "");
        host.writeEntries(entries(1, 1, 1));
        server.settle();

        host.writeTerm(1, "");
        host.writeEntries(entries(1, 1, 1));
        host.writeSnapshot(Snapshot.initial(VOTERS));
        assertThat(raft.activity().effects()).isEqualTo(3);

        host.writeTerm(1, "b");
        assertThat(raft.output().votedFor()).isEqualTo("b");
    }

    @Test
    void writtenEntriesReplaceAllLaterOnes() {
        host.writeEntries(entries(1, 1, 1, 1));
        host.writeEntries(entries(2, 2, 2, 2));
        assertThat(raft.output().entries()).isEqualTo(entries(1, 1, 2, 2, 2));

        host.writeEntries(entries(2, 2, 2));
        assertThat(raft.output().entries()).isEqualTo(entries(3, 2));
        assertThat(raft.log().lastIndex()).isEqualTo(3);
    }

    @Test
    void concludesTheRoleFromWhatTheServerSends() {
        assertThat(roleAfter(new RequestVote.Reply(1, "a", true))).isEqualTo(RaftRole.FOLLOWER);
        assertThat(roleAfter(new RequestVote(2, "a", 0, 0))).isEqualTo(RaftRole.CANDIDATE);
        assertThat(roleAfter(new AppendEntries(3, "a", 0, 0, List.of(), 0, 0)))
                .isEqualTo(RaftRole.LEADER);
        assertThat(roleAfter(new InstallSnapshot(4, "a", Snapshot.initial(VOTERS), 0)))
                .isEqualTo(RaftRole.LEADER);

        raft.receive(new AppendEntries(5, "b", 0, 0, entries(1, 5), 0, 0));
        server.settle();
        assertThat(raft.role()).isEqualTo(RaftRole.FOLLOWER);
    }

    @Test
    void sendsEntriesAsTheyWereWhenTheServerSentThem() {
        List<LogEntry> view = new ArrayList<>(entries(1, 1));
        host.send("b", new AppendEntries(1, "a", 0, 0, view, 0, 0));

        view.clear();

        assertThat(server.settle())
                .extracting(OutgoingMessage::message)
                .containsExactly(new AppendEntries(1, "a", 0, 0, entries(1, 1), 0, 0));
    }

    @Test
    void aSnapshotBeyondTheLogTakesThePlaceOfEntriesThatWait() {
        host.writeEntries(entries(1, 1));
        server.commit();
        server.settle();
        host.writeEntries(entries(2, 1));
        server.commit();
        raft.stored(raft.output());

        host.writeSnapshot(snapshot(5, 2));
        host.send("b", new AppendEntries.Reply(2, "a", true, 5, 0));

        Output output = raft.output();
        assertThat(output.snapshot()).contains(snapshot(5, 2));
        assertThat(output.committed()).isEmpty();
        assertThat(output.messages()).isEmpty();
    }

    @Test
    void namesTheMistakesOfAServer() {
        host.writeEntries(entries(1, 1, 1, 1));
        List<LogEntry> gap = List.of(raft.log().get(1), raft.log().get(3));

        rejects(() -> host.send("a", new TimeoutNow(1, "a")), "`a` sends a message to itself");
        rejects(() -> host.send("b", new TimeoutNow(1, "c")), "names `c` as its sender");
        rejects(() -> host.writeEntries(entries(0, 1)), "index 0 is written out of order");
        rejects(() -> host.writeEntries(entries(5, 1)), "index 5 is written out of order");
        rejects(() -> host.writeEntries(gap), "index 3 is written out of order");
        rejects(
                () -> host.apply(raft.log().get(2)),
                "the next is 1: after each start, apply every entry once, from index 1 on");
        rejects(() -> host.apply(entries(1, 2).getFirst()), "applied before it is written");
    }

    @Test
    void namesTheMistakesOfAServerWithSnapshots() {
        host.writeEntries(entries(1, 1, 1, 1, 1));
        host.writeSnapshot(snapshot(2, 1));
        assertThat(raft.activity().effects()).as("four writes, two applies, one more").isEqualTo(7);
        server.commit();
        var others = new Snapshot(3, 1, VoterSet.of("a"), Bytes.EMPTY);

        rejects(() -> host.writeEntries(entries(2, 1)), "has replaced the log up to index 2");
        rejects(() -> host.writeSnapshot(snapshot(1, 1)), "is written over one up to index 2");
        rejects(() -> host.writeSnapshot(snapshot(3, 2)), "applied there has another term");
        rejects(() -> host.writeSnapshot(others), "the snapshot names the voters {a}");
        rejects(() -> host.apply(raft.log().get(3)), "unless a snapshot covers it");
    }

    private RaftRole roleAfter(Message sent) {
        host.writeTerm(sent.term(), "");
        host.send("b", sent);
        server.settle();
        return raft.role();
    }

    private static Snapshot snapshot(long index, long term) {
        return new Snapshot(index, term, VOTERS, Bytes.EMPTY);
    }

    private static void rejects(ThrowingCallable call, String words) {
        assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining(words);
    }
}
