package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;
import static proglog.consensus.Commands.command;
import static proglog.consensus.Commands.numbered;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.Producers;
import proglog.SettableClock;

/// Which batches a leader proposes, and when it answers.
final class LeaderAppenderTest {

    private final SettableClock clock = new SettableClock();
    private final RaftLogReader records = new RaftLogReader();
    private final LogStateMachine machine = new LogStateMachine(records);
    private final ScriptedConsensus<OffsetRange> consensus =
            new ScriptedConsensus<>(ScriptedConsensus.SELF, machine, true);
    private final LeaderAppender proposals =
            new LeaderAppender(
                    consensus,
                    machine,
                    records,
                    ReplicatedLogConfig.of(ScriptedConsensus.SELF, Path.of("")).withClock(clock));

    LeaderAppenderTest() {
        records.attach(consensus);
        consensus.listen(now -> {
            if (!now.isSelf()) {
                records.releaseWaiting();
            }
        });
        consensus.lead(1);
    }

    @Test
    void returnsTheLeaderAndItsTerm() {
        CompletableFuture<Acknowledged> done = proposals.submit(batch("a", "b"));
        assertThat(done).isNotDone();

        consensus.commit();

        assertThat(done).isCompletedWithValue(new Acknowledged(new OffsetRange(0, 2), 1, "a"));
    }

    @Test
    void refusesWhenAnotherNodeLeads() {
        consensus.follow(2, Optional.of(new ClusterNode("b", "b:1", "b:2")));

        assertThatThrownBy(() -> await(proposals.submit(batch("a"))))
                .isInstanceOf(NotLeaderException.class)
                .hasMessage("a is not the leader; the leader is b at b:2");
        assertThat(consensus.pending()).isZero();
    }

    @Test
    void acknowledgesACommittedBatchWhenThisDiskNeverHasIt() {
        ReplicatedLogConfig impatient =
                ReplicatedLogConfig.of(ScriptedConsensus.SELF, Path.of(""))
                        .withPatience(Duration.ofMillis(1));
        CompletableFuture<Acknowledged> done =
                new LeaderAppender(consensus, machine, records, impatient).submit(batch("a"));

        consensus.commitUnstored();

        assertThat(await(done).offsets()).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void answersOnlyWhenThisNodeCanReadTheRecord() {
        CompletableFuture<Acknowledged> done = proposals.submit(batch("a"));

        consensus.commitUnstored(); // a majority without this node
        assertThat(done).isNotDone();
        assertThat(records.offsets()).isEqualTo(new OffsetRange(0, 0));

        consensus.log().store();
        assertThat(done).isCompleted();
        assertThat(records.offsets()).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void answersForCommittedBatchesAfterItStoppedLeading() {
        CompletableFuture<Acknowledged> done = proposals.submit(batch("a"));
        consensus.commitUnstored();

        consensus.follow(2, Optional.empty());

        assertThat(done).isCompletedWithValue(new Acknowledged(new OffsetRange(0, 1), 1, "a"));
    }

    @Test
    void proposesABatchInFlightOnce() {
        CompletableFuture<Acknowledged> first = proposals.submit(numbered(1, "a"));
        CompletableFuture<Acknowledged> again = proposals.submit(numbered(1, "a"));
        assertThat(consensus.pending()).isEqualTo(1);

        consensus.commit();

        assertThat(again).isCompletedWithValue(first.join());
        assertThat(records.offsets()).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void aCancelledCallerDoesNotAffectOthers() {
        CompletableFuture<Acknowledged> first = proposals.submit(numbered(1, "a"));
        CompletableFuture<Acknowledged> again = proposals.submit(numbered(1, "a"));

        first.cancel(true);
        consensus.commit();

        assertThat(again).isCompleted();
    }

    @Test
    void recognisesAnAppliedBatch() {
        CompletableFuture<Acknowledged> first = proposals.submit(numbered(1, "a"));
        consensus.commit();

        CompletableFuture<Acknowledged> again = proposals.submit(numbered(1, "a"));

        assertThat(again).isCompletedWithValue(first.join());
        assertThat(consensus.pending()).isZero();
    }

    @Test
    void recognisesABatchThatAnotherLeaderAppended() {
        consensus.follow(2, Optional.empty());
        consensus.receive(2, command(numbered(1, "a"), 0));
        consensus.lead(3);

        CompletableFuture<Acknowledged> again = proposals.submit(numbered(1, "a"));

        assertThat(again).isCompletedWithValue(new Acknowledged(new OffsetRange(0, 1), 3, "a"));
    }

    @Test
    void proposesABatchAgainThatWasLostWithItsLeader() {
        CompletableFuture<Acknowledged> lost = proposals.submit(numbered(1, "a"));
        consensus.abandon(new OutcomeUnknownException("it leads no more"));
        consensus.follow(2, Optional.empty());
        consensus.log().takeBack(1);
        consensus.lead(3);

        CompletableFuture<Acknowledged> again = proposals.submit(numbered(1, "a"));
        consensus.commit();

        assertThat(lost).isCompletedExceptionally();
        assertThat(again).isCompletedWithValue(new Acknowledged(new OffsetRange(0, 1), 3, "a"));
    }

    // It is in the log, and will be committed as soon as the majority is back.
    @Test
    void proposesNoBatchAgainThatMayStillBeCommitted() {
        CompletableFuture<Acknowledged> late = proposals.submit(numbered(1, "a"));
        consensus.abandon(new OutcomeUnknownException("it takes too long"));
        assertThat(late).isCompletedExceptionally();

        assertThatThrownBy(() -> await(proposals.submit(numbered(1, "a"))))
                .isInstanceOf(OutcomeUnknownException.class);
        consensus.commit();

        assertThat(await(proposals.submit(numbered(1, "a"))).offsets())
                .isEqualTo(new OffsetRange(0, 1));
        assertThat(records.offsets()).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void proposesARefusedBatchAgain() {
        consensus.refuseNext(new LogUnavailableException("too much to do"));
        assertThatThrownBy(() -> await(proposals.submit(numbered(1, "a"))))
                .isInstanceOf(LogUnavailableException.class);

        CompletableFuture<Acknowledged> again = proposals.submit(numbered(1, "a"));
        consensus.commit();

        assertThat(await(again).offsets()).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void reportsAnUnknownOutcomeForAForgottenBatch() {
        consensus.commitAtOnce();
        LongStream.rangeClosed(1, Producers.BATCHES + 1)
                .forEach(sequence -> await(proposals.submit(numbered(sequence, "a"))));

        assertThatThrownBy(() -> await(proposals.submit(numbered(1, "a"))))
                .isInstanceOf(OutcomeUnknownException.class);
        assertThat(records.offsets().next()).isEqualTo(Producers.BATCHES + 1);
    }

    @Test
    void acceptsMoreBatchesInFlightThanAreRemembered() {
        int last = Producers.BATCHES + 2;
        for (int sequence = 2; sequence <= last; sequence++) {
            var _ = proposals.submit(numbered(sequence, "a"));
        }
        CompletableFuture<Acknowledged> oldest = proposals.submit(numbered(1, "a"));

        consensus.commit();

        assertThat(await(oldest).offsets()).isEqualTo(new OffsetRange(last - 1, last));
    }

    @Test
    void neverSetsATimeBeforeThoseOfAnEarlierLeader() {
        Instant earlier = clock.instant();
        consensus.follow(2, Optional.empty());
        consensus.receive(2, command(batch("a"), RaftLogReader.nanos(earlier)));
        consensus.lead(3);
        clock.advance(Duration.ofMinutes(-5));

        consensus.commitAtOnce();
        await(proposals.submit(batch("b")));
        Instant later = clock.advance(Duration.ofMinutes(10));
        await(proposals.submit(batch("c")));

        assertThat(records.read(1).appendedAt()).isEqualTo(earlier);
        assertThat(records.read(2).appendedAt()).isEqualTo(later);
    }

    @Test
    void neverSetsATimeBeforeThoseInFlight() {
        Instant earlier = clock.instant();
        var _ = proposals.submit(batch("a"));
        clock.advance(Duration.ofMinutes(-5));
        var _ = proposals.submit(batch("b"));

        consensus.commit();

        assertThat(records.read(1).appendedAt()).isEqualTo(earlier);
    }

    private static Acknowledged await(CompletableFuture<Acknowledged> done) {
        return Deadline.after(Duration.ofSeconds(30)).await(done);
    }
}
