package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.RaftServer.HEARTBEAT_TICKS;
import static proglog.raft.SnapshotChunks.CHUNK_BYTES;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

final class SnapshotChunksTest {

    private static final VoterSet VOTERS = VoterSet.of("a", "b");

    private final SnapshotChunks leader = new SnapshotChunks("a");
    private final InstallSnapshot whole = snapshot(1, 7, 2 * CHUNK_BYTES + 1);
    private final List<InstallSnapshot> arrived = new ArrayList<>();
    private SnapshotChunks follower = new SnapshotChunks("b");

    @Test
    void deliversALargeSnapshotAsOneMessage() {
        assertThat(carryAll(send(whole))).isEqualTo(3);

        assertThat(arrived).containsExactly(whole);
    }

    @Test
    void sendsNothingMoreWhenTheServerRepeatsItself() {
        assertThat(send(whole)).hasSize(1);
        assertThat(send(whole)).isEmpty();
    }

    @Test
    void keepsTheFollowerPatientAndRepeatsALostChunk() {
        carry(send(whole)); // the second chunk is lost

        assertThat(heartbeat(1)).singleElement().isInstanceOf(AppendEntries.class);
        carryAll(heartbeat(1));

        assertThat(arrived).containsExactly(whole);
    }

    @Test
    void takesARepeatedChunkOnce() {
        List<Message> first = send(whole);
        List<Message> second = carry(first);

        assertThat(carry(first)).isEmpty();
        carryAll(second);

        assertThat(arrived).containsExactly(whole);
    }

    @Test
    void beginsAgainForAFollowerThatHasRestarted() {
        List<Message> second = carry(send(whole));
        follower = new SnapshotChunks("b");

        carryAll(second);

        assertThat(arrived).containsExactly(whole);
    }

    @Test
    void doesNotMixTheSnapshotsOfTwoTerms() {
        InstallSnapshot later = snapshot(2, 7, 2 * CHUNK_BYTES + 1);
        List<Message> late = carry(send(whole));
        List<Message> second = carry(send(later));

        carry(late);
        carryAll(second);

        assertThat(arrived).containsExactly(later);
    }

    @Test
    void endsATransferWithItsAcknowledgementOrItsTerm() {
        send(whole);
        leader.acknowledged("b", 6);
        assertThat(heartbeat(1)).isNotEmpty();
        leader.acknowledged("b", 7);
        assertThat(heartbeat(1)).isEmpty();

        send(whole);
        assertThat(heartbeat(2)).isEmpty();
    }

    @Test
    void sendsASmallSnapshotAsOftenAsTheServerDoes() {
        InstallSnapshot small = snapshot(1, 7, 1024);

        assertThat(send(small)).containsExactly(small);
        assertThat(send(small)).containsExactly(small);
    }

    @Test
    void endsWithAFullChunk() {
        InstallSnapshot even = snapshot(1, 7, 2 * CHUNK_BYTES);

        assertThat(carryAll(send(even))).isEqualTo(2);
        assertThat(arrived).containsExactly(even);
    }

    @Test
    void dropsTheChunksOfAnEarlierTermOnly() {
        List<Message> second = carry(send(whole));
        follower.tick(1, 1, VOTERS);
        List<Message> third = carry(second);
        assertThat(((InstallSnapshot) third.getFirst()).done()).isTrue();

        follower.tick(2, 2, VOTERS);

        assertThat(((InstallSnapshot) carry(third).getFirst()).offset()).isZero();
    }

    @Test
    void prefersALaterSnapshotOfTheSameTerm() {
        InstallSnapshot later = snapshot(1, 8, CHUNK_BYTES + 1);
        carry(send(whole));

        carryAll(send(later));

        assertThat(arrived).containsExactly(later);
    }

    private static InstallSnapshot snapshot(long term, long index, int length) {
        byte[] data = new byte[length];
        new SplittableRandom(term).nextBytes(data);
        return new InstallSnapshot(term, "a", new Snapshot(index, 1, VOTERS, Bytes.wrap(data)), 0);
    }

    private List<Message> send(InstallSnapshot request) {
        return messages(leader.outgoing(List.of(new OutgoingMessage("b", request))));
    }

    private List<Message> heartbeat(long term) {
        leader.tick(HEARTBEAT_TICKS, term, VOTERS);
        return messages(leader.outgoing(List.of()));
    }

    /// Delivers the chunks among `sent` and their replies, and returns what the leader sends then.
    private List<Message> carry(List<Message> sent) {
        for (Message message : sent) {
            if (message instanceof InstallSnapshot chunk) {
                assertThat(chunk.data().length()).isLessThanOrEqualTo(CHUNK_BYTES);
                follower.collect(chunk).ifPresent(arrived::add);
            }
        }
        messages(follower.outgoing(List.of()))
                .forEach(reply -> leader.proceed((InstallSnapshot.Reply) reply));
        return messages(leader.outgoing(List.of()));
    }

    private int carryAll(List<Message> sent) {
        int rounds = 0;
        for (List<Message> next = sent; !next.isEmpty(); next = carry(next)) {
            assertThat(++rounds).isLessThan(10);
        }
        return rounds;
    }

    private static List<Message> messages(List<OutgoingMessage> sent) {
        return sent.stream().map(OutgoingMessage::message).toList();
    }
}
