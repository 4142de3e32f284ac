package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.command;
import static proglog.consensus.Commands.numbered;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.ProducerForgottenException;
import proglog.ProducerSequence;
import proglog.Producers;

/// A replicated log forgets a producer by age, and not because others have appended.
final class RecentProducersTest {

    private static final long KEPT_NANOS = RecentProducers.KEPT.toNanos();

    private final LogStateMachine machine = new LogStateMachine(new RaftLogReader());
    private long index;

    private void append(long producer, long sequence, long timeNanos) {
        machine.apply(++index, command(numbered(producer, sequence, "a"), timeNanos));
    }

    private void othersAppend(int count) {
        for (int other = 0; other < count; other++) {
            append(1000 + other, 1, 0);
        }
    }

    @Test
    void recognisesEvenAFirstBatchAfterManyOthersAndASnapshot() throws IOException {
        append(7, 1, 0);
        othersAppend(2 * Producers.PRODUCERS);
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        machine.snapshot(snapshot);
        LogStateMachine restored = new LogStateMachine(new RaftLogReader());

        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));

        assertThat(restored.find(new ProducerSequence(7, 1))).contains(new OffsetRange(0, 1));
        assertThat(restored.find(new ProducerSequence(7, 65))).isEmpty();
    }

    @Test
    void saysSoWhenAProducerHasExpired() {
        append(7, 65, 0);
        othersAppend(Producers.PRODUCERS);

        append(8, 1, RecentProducers.KEPT.toNanos() + 1);

        assertThatThrownBy(() -> machine.find(new ProducerSequence(7, 65)))
                .isInstanceOf(ProducerForgottenException.class);
    }

    @Test
    @Tag("seconds")
    void letsANewcomerWaitUntilAProducerHasExpired() {
        othersAppend(RecentProducers.MAX_PRODUCERS);
        InstantSource now = InstantSource.fixed(Instant.EPOCH);

        machine.recent().requireRoom(new ProducerSequence(1000, 65), now);
        assertThatThrownBy(() -> machine.recent().requireRoom(new ProducerSequence(7, 1), now))
                .isInstanceOf(LogUnavailableException.class);
        machine.recent()
                .requireRoom(
                        new ProducerSequence(7, 1),
                        InstantSource.offset(now, RecentProducers.KEPT.plusNanos(1)));
    }

    @Test
    void knowsForWhichSequencesItsAnswerIsComplete() throws IOException {
        Producers evicting = new Producers();
        for (int producer = 0; producer <= Producers.PRODUCERS + 1; producer++) {
            evicting.remember(new ProducerSequence(7 + producer, 100), new OffsetRange(0, 1));
        }
        RecentProducers written = new RecentProducers(new AgeLimits());
        for (long at = 100; at <= 100 + Producers.BATCHES; at++) {
            written.remember(new ProducerSequence(7, at), new OffsetRange(2 * at, 2 * at + 2), 5);
        }
        written.remember(new ProducerSequence(8, 100), new OffsetRange(0, 1), 5);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        written.writeTo(new DataOutputStream(bytes));
        RecentProducers recent = new RecentProducers(new AgeLimits());
        recent.readFrom(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        recent.remember(ProducerSequence.NONE, new OffsetRange(0, 1), KEPT_NANOS + 5);

        for (long at = 101; at <= 100 + Producers.BATCHES; at++) {
            assertThat(recent.find(new ProducerSequence(7, at), evicting))
                    .contains(new OffsetRange(2 * at, 2 * at + 2));
        }
        assertThat(recent.find(new ProducerSequence(7, 200), evicting)).isEmpty();
        for (var earlier : List.of(new ProducerSequence(7, 100), new ProducerSequence(8, 99))) {
            assertThatThrownBy(() -> recent.find(earlier, evicting))
                    .isInstanceOf(ProducerForgottenException.class);
        }
    }

    @Test
    void hasRoomForAKnownProducerEvenWhenItIsFull() {
        RecentProducers recent = new RecentProducers(new AgeLimits());
        ProducerSequence newcomer = new ProducerSequence(RecentProducers.MAX_PRODUCERS + 1, 1);
        OffsetRange offsets = new OffsetRange(0, 1);
        recent.requireRoom(newcomer, 0);
        for (int producer = 1; producer <= RecentProducers.MAX_PRODUCERS; producer++) {
            recent.remember(new ProducerSequence(producer, 1), offsets, 5);
        }

        assertThat(recent.usage(KEPT_NANOS + 5)).isEqualTo(1);
        assertThat(recent.usage(KEPT_NANOS + 6)).isZero();
        recent.requireRoom(new ProducerSequence(1, 2), 5);
        recent.requireRoom(newcomer, KEPT_NANOS + 6);
        assertThatThrownBy(() -> recent.requireRoom(newcomer, KEPT_NANOS + 5))
                .isInstanceOf(LogUnavailableException.class);
        recent.clear();
        assertThat(recent.isFull()).isFalse();
    }
}
