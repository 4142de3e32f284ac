package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.grpc.RemoteLog;
import proglog.v1.ConsumeResponse;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.ProduceResponse;

/// A client can read what it has seen, although its next server may be behind.
final class SeenOffsetsTest {
    private final ScriptedChannel channel = new ScriptedChannel();
    private final SeenOffsets seen = new SeenOffsets();
    private final AtomicLong nanos = new AtomicLong();
    private final RetryingLog log =
            new RetryingLog(
                    new RemoteLog(channel),
                    new Attempts(Duration.ofHours(1)),
                    new Sequences(() -> 7),
                    seen,
                    () -> {
                        throw new AssertionError("the client is never busy");
                    },
                    () -> nanos.addAndGet(1_000_000_000));

    private Object requestOf(CommitLog reader, long offset, Consistency consistency) {
        channel.willRespond(ConsumeResponse.getDefaultInstance());
        var _ = reader.read(offset, consistency, Deadline.never());
        return channel.take().message();
    }

    private static GetOffsetsResponse range(long first, long next) {
        return GetOffsetsResponse.newBuilder().setFirst(first).setNext(next).build();
    }

    @Test
    void aReadWaitsOnlyForARecordThatTheClientHasSeen() {
        CommitLog plain = new RemoteLog(channel);
        channel.willRespond(ProduceResponse.newBuilder().setOffset(4).build());
        log.append(Bytes.utf8("a"));
        var _ = channel.take();

        assertThat(requestOf(log, 4, Consistency.LOCAL))
                .isEqualTo(requestOf(plain, 4, Consistency.atLeast(4)));
        assertThat(requestOf(log, 4, Consistency.LINEARIZABLE))
                .isEqualTo(requestOf(plain, 4, Consistency.LINEARIZABLE));
        assertThat(requestOf(log, 5, Consistency.LOCAL))
                .isEqualTo(requestOf(plain, 5, Consistency.LOCAL));
        assertThat(seen.next()).isEqualTo(6);
    }

    @Test
    void theEndOfTheLogNeverMovesBack() {
        channel.willRespond(range(0, 9), range(1, 3));

        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 9));
        assertThat(log.offsets()).isEqualTo(new OffsetRange(1, 9));
    }

    @Test
    void aTimeIsLookedUpAgainIfTheServerLacksRecordsThatTheClientHasSeen() {
        seen.add(9);
        channel.willRespond(
                range(0, 3).toBuilder().setAtTime(3).build(),
                range(0, 9).toBuilder().setAtTime(7).build(),
                range(0, 3).toBuilder().setAtTime(2).build());

        assertThat(log.offsetAt(Instant.EPOCH)).isEqualTo(7);
        assertThat(log.offsetAt(Instant.EPOCH)).isEqualTo(2);
    }
}
