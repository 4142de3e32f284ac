package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CatchUpThrottleTest {

    private static final long START = Long.MAX_VALUE - 1000; // the clock may have any value
    private static final int MB = 1_000_000;
    private static final long RATE = 105 * MB;
    private static final long MB_NANOS = MB * 1_000L * MB / RATE;
    private static final int COMMITTED = 100;
    private static final Message PIECE =
            GetFileResponse.newBuilder()
                    .setEof(false)
                    .setData(ByteString.copyFrom(new byte[MB]))
                    .build();

    private final CatchUpThrottle throttle = new CatchUpThrottle(RATE, START);

    @Test
    void hasNoLimitWithoutAppends() {
        for (int i = 0; i < 100; i++) {
            assertThat(pause(late(MB), START)).isZero();
        }
    }

    @Test
    void aHigherRateMakesShorterPauses() {
        CatchUpThrottle faster = new CatchUpThrottle(10 * RATE, START);
        faster.pauseAfter(append(0), START);
        for (long sent = 0; sent < CatchUpThrottle.BURST_BYTES; sent += MB) {
            faster.pauseAfter(late(MB), START);
        }

        assertThat(faster.pauseAfter(late(MB), START)).isCloseTo(MB_NANOS / 10, withPercentage(1));
    }

    @Test
    void throttlesCommittedEntriesDuringAppends() {
        pause(append(100), START);
        for (long sent = 0; sent < CatchUpThrottle.BURST_BYTES; sent += MB) {
            pause(late(MB), START);
        }

        long first = pause(late(MB), START);
        long second = pause(late(MB), START);

        assertThat(first).isCloseTo(MB_NANOS, withPercentage(1));
        assertThat(second - first).isCloseTo(MB_NANOS, withPercentage(1));
    }

    @Test
    void neverDelaysAnAppend() {
        pause(append(100), START);
        for (int i = 0; i < 100; i++) {
            pause(late(MB), START);
        }

        assertThat(pause(append(MB), START)).isZero();
    }

    @Test
    void allowsABurst() {
        pause(append(100), START);

        for (long sent = MB; sent < CatchUpThrottle.BURST_BYTES; sent += MB) {
            assertThat(pause(late(MB), START)).isZero();
        }
    }

    @Test
    void hasNoLimitAfterTheLastAppend() {
        pause(append(100), START);
        for (int i = 0; i < 100; i++) {
            pause(late(MB), START);
        }

        assertThat(pause(late(MB), START + CatchUpThrottle.EXPECTED_NANOS)).isZero();
    }

    @Test
    void letsAFollowerCatchUpFasterThanTheLogGrows() {
        for (long now = START, i = 0; i < 100; i++, now += TimeUnit.MILLISECONDS.toNanos(1)) {
            assertThat(pause(append(MB), now)).isZero(); // a GB a second
            assertThat(pause(late(2 * MB), now)).isZero();
        }
    }

    @Test
    void limitsEachPause() {
        pause(append(100), START);
        for (int i = 0; i < 100; i++) {
            pause(late(MB), START);
        }

        assertThat(pause(late(MB), START)).isEqualTo(CatchUpThrottle.MAX_PAUSE_NANOS);
        assertThat(pause(late(0), START + CatchUpThrottle.MAX_PAUSE_NANOS)).isZero();
    }

    @Test
    void accumulatesNoMoreThanABurst() {
        pause(append(20 * MB), START);
        long later = START + TimeUnit.SECONDS.toNanos(10);
        pause(append(100), later);

        for (long sent = MB; sent < CatchUpThrottle.BURST_BYTES; sent += MB) {
            pause(late(MB), later);
        }

        assertThat(pause(late(2 * MB), later)).isPositive();
    }

    @Test
    void sendsASnapshotAtOnceWithoutAppends() {
        List<Message> sent = new ArrayList<>();
        var idle = new CatchUpThrottle(RATE, System.nanoTime());

        for (int i = 0; i < 100; i++) {
            idle.delayingSnapshots(sent::add).accept(PIECE);
        }

        assertThat(sent).hasSize(100);
    }

    @Test
    void delaysAPieceOfASnapshotDuringAppendsButNoOtherResponse() {
        long anHourAhead = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        var busy = new CatchUpThrottle(RATE, anHourAhead);
        busy.pauseAfter(append(0), anHourAhead);
        var vote = new CompletableFuture<Thread>();
        var piece = new CompletableFuture<Thread>();

        busy.delayingSnapshots(_ -> piece.complete(Thread.currentThread())).accept(PIECE);
        busy.delayingSnapshots(_ -> vote.complete(Thread.currentThread()))
                .accept(RequestVoteResponse.getDefaultInstance());

        assertThat(vote).isCompletedWithValue(Thread.currentThread());
        assertThat(piece.join()).isNotSameAs(Thread.currentThread());
    }

    private long pause(AppendEntriesRequest request, long now) {
        return throttle.pauseAfter(request, now);
    }

    private static AppendEntriesRequest append(int bytes) {
        return request(COMMITTED, bytes);
    }

    private static AppendEntriesRequest late(int bytes) {
        return request(COMMITTED - 1, bytes);
    }

    // One entry after the one at `previous`.
    private static AppendEntriesRequest request(long previous, int bytes) {
        return AppendEntriesRequest.newBuilder()
                .setGroupId("group")
                .setServerId("leader")
                .setPeerId("follower")
                .setTerm(1)
                .setPrevLogTerm(1)
                .setPrevLogIndex(previous)
                .setCommittedIndex(COMMITTED)
                .addEntries(EntryMeta.newBuilder().setTerm(1).setType(EntryType.ENTRY_TYPE_DATA))
                .setData(ByteString.copyFrom(new byte[bytes]))
                .build();
    }
}
