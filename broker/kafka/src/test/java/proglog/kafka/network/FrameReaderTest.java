package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.protocol.Limits;
import proglog.limits.LogThrottle;

final class FrameReaderTest {

    private static final int MIB = 1 << 20;
    private static final int TOTAL = 16 * MIB;

    private final MemoryPool budget = new MemoryPool(TOTAL);
    private final List<String> logged = new ArrayList<>();
    private final LogThrottle log = new LogThrottle(logged::add);
    private final List<Sender> senders = new ArrayList<>();

    private final class Sender implements FrameReader.Receiver {
        final EmbeddedChannel channel = new EmbeddedChannel();
        final List<Integer> lengths = new ArrayList<>();
        final Deque<Runnable> inFlight = new ArrayDeque<>();
        boolean hasEnded;

        Sender() {
            Client client = new Client(channel, log);
            client.identify("shop");
            channel.freezeTime();
            channel.pipeline().addLast(new FrameReader(budget, client, () -> this));
            senders.add(this);
        }

        @Override
        public void receive(ByteBuf request, MemoryPool.Share share, Runnable done) {
            lengths.add(request.readableBytes());
            request.release();
            inFlight.add(() -> {
                share.close();
                done.run();
            });
        }

        @Override
        public void end() {
            hasEnded = true;
        }

        void send(int length) {
            begin(length, length);
        }

        void begin(int length, int sent) {
            channel.writeInbound(Unpooled.buffer().writeInt(length).writeZero(sent));
        }

        void more(int sent) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[sent]));
        }

        void respond() {
            inFlight.remove().run();
            channel.runPendingTasks();
        }
    }

    private void pass(Duration time) {
        for (long left = time.dividedBy(Transfer.TICK); left > 0; left--) {
            for (Sender sender : senders) {
                sender.channel.advanceTimeBy(Transfer.TICK.toMillis(), TimeUnit.MILLISECONDS);
                sender.channel.runPendingTasks();
            }
        }
    }

    @Test
    void putsARequestTogetherFromSingleBytes() {
        Sender client = new Sender();
        for (byte one : ByteBuffer.allocate(24).putInt(20).array()) {
            client.channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {one}));
        }
        assertThat(client.lengths).containsExactly(20);
    }

    @Test
    void stopsReadingUntilThereIsMemoryAndLetsSmallerRequestsPass() {
        Sender first = new Sender();
        Sender second = new Sender();
        Sender smaller = new Sender();
        first.send(TOTAL);
        second.send(TOTAL);
        smaller.send(MIB);
        assertThat(second.channel.config().isAutoRead()).isFalse();
        assertThat(second.lengths).isEmpty();
        assertThat(smaller.lengths).hasSize(1);

        first.respond();
        second.channel.runPendingTasks();
        assertThat(second.lengths).containsExactly(TOTAL);
        assertThat(second.channel.config().isAutoRead()).isTrue();
    }

    @Test
    void deliversWhatAClientHasSentBeforeItClosed() {
        Sender client = new Sender();
        IntStream.range(0, 9).forEach(_ -> client.send(100));
        client.channel.pipeline().fireChannelInactive();
        assertThat(client.lengths).hasSize(8);
        assertThat(client.hasEnded).isFalse();

        client.respond();
        assertThat(client.lengths).hasSize(9);
        assertThat(client.hasEnded).isTrue();
    }

    @Test
    void takesMemoryForTheBytesThatArriveAndNotForTheLength() {
        Sender client = new Sender();
        client.begin(TOTAL, 2);
        assertThat(budget.free()).isEqualTo(TOTAL);

        client.more(100_000);
        assertThat(TOTAL - budget.free()).isBetween(100_000L, 200_000L);
    }

    @Test
    void largeRequestsThatArriveSideBySideAllComplete() {
        IntStream.range(0, 10).forEach(_ -> new Sender().begin(TOTAL, MIB));
        for (int sent = MIB; sent < TOTAL; sent += MIB) {
            senders.forEach(sender -> sender.more(MIB));
        }
        for (int round = 0; round < senders.size(); round++) {
            pass(Limits.GRACE);
            senders.stream().filter(one -> !one.inFlight.isEmpty()).forEach(Sender::respond);
        }

        assertThat(senders).allMatch(sender -> sender.lengths.equals(List.of(TOTAL)));
        assertThat(logged).isEmpty();
        assertThat(budget.free()).isEqualTo(TOTAL);
    }

    @ParameterizedTest
    @CsvSource({"1, 100, 0", "1, 100, 1000", "16, 8, 0"})
    void aCrowdThatStopsOrTricklesIsCutOffForANewRequest(int mebibytes, int crowd, int trickle) {
        int length = mebibytes * MIB;
        IntStream.range(0, crowd).forEach(_ -> new Sender().begin(length, length - 100_000));
        Sender healthy = new Sender();
        healthy.send(length);
        for (int tick = 0; tick < 12; tick++) {
            senders.stream()
                    .filter(one -> !one.equals(healthy) && one.channel.isOpen())
                    .forEach(one -> one.more(trickle));
            pass(Transfer.TICK);
        }

        assertThat(healthy.lengths).containsExactly(length);
        assertThat(logged.getFirst())
                .contains("closing the connection of shop at", "other clients wait");
        assertThat(logged).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void aSlowClientGetsThroughWhileNoOtherWaits() {
        Sender slow = new Sender();
        slow.begin(TOTAL, MIB);
        for (int sent = MIB; sent < TOTAL; sent += MIB) {
            pass(Duration.ofSeconds(40));
            slow.more(MIB);
        }
        assertThat(slow.lengths).containsExactly(TOTAL);
    }

    @Test
    void endsAConnectionWhoseRequestDoesNotArrive() {
        Sender client = new Sender();
        client.begin(100, 50);
        pass(Limits.IDLE.dividedBy(2));
        assertThat(client.channel.isOpen()).isTrue();
        pass(Limits.IDLE.dividedBy(2));
        assertThat(client.channel.isOpen()).isFalse();
        assertThat(logged).singleElement().asString().contains("has stalled for 600 s");
    }

    @Test
    void takesNoMemoryForARequestBehindALongPoll() {
        Sender client = new Sender();
        client.channel.writeInbound(
                Unpooled.buffer().writeInt(100).writeShort(ApiKeys.FETCH.id).writeZero(98));
        client.send(MIB);
        assertThat(budget.free()).isEqualTo(TOTAL);

        client.respond();
        assertThat(client.lengths).containsExactly(100, MIB);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, (100 << 20) + 1})
    void endsTheConnectionAtAnImpossibleLength(int length) {
        Sender client = new Sender();
        client.channel.writeInbound(Unpooled.buffer().writeInt(length).writeZero(100));
        assertThat(client.channel.isOpen()).isFalse();
    }
}
