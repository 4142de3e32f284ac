package proglog.course.grpc;

import static proglog.course.grpc.Messages.consume;
import static proglog.course.grpc.Messages.consumed;
import static proglog.course.grpc.Messages.produceRecord;
import static proglog.course.grpc.Messages.produced;
import static proglog.course.grpc.SlowConsumer.RECORDS;
import static proglog.v1.LogGrpc.getConsumeStreamMethod;
import static proglog.v1.LogGrpc.getProduceMethod;

import io.grpc.BindableService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import proglog.course.Log;
import proglog.course.SourceOrder;

/// Stage 4d: a consumer that is slow, or gone, costs the server little.
@TestMethodOrder(SourceOrder.class)
public abstract class FlowChecks {

    private static final int MOST_READS = 1_000;
    private static final Duration QUIET = Duration.ofMillis(2500);

    /// More than the threads that a service may share among its streams.
    private static final int CONSUMERS = 5;

    private static final String WAKE =
            "Let the on-ready handler wake the sender. gRPC runs it only after consumeStream has"
                    + " returned.";

    /// The reader's service for `log`.
    protected abstract BindableService service(Log log);

    @Test
    void readsLittleForAConsumerThatStopsReading() throws Exception {
        for (int batchBytes : new int[] {0, 100}) {
            try (Scene scene = Scene.start(this::service)) {
                SlowConsumer.fill(scene);
                SlowConsumer.stall(scene, batchBytes);

                requireFewReads(scene, 0);
            }
        }
    }

    private static void requireFewReads(Scene scene, int taken) {
        SlowConsumer.settle(scene);
        if (scene.log.reads() > taken + MOST_READS) {
            scene.step("the service read %s records from the log".formatted(scene.log.reads()));
            throw scene.story(
                    "Records pile up in the server's memory for a consumer that does not read.",
                    "onNext never blocks. Wait until isReady() is true before you read the next"
                            + " record, each time.");
        }
    }

    @Test
    void goesOnWhenTheConsumerDoes() throws Exception {
        try (Scene scene = Scene.start(this::service)) {
            SlowConsumer.fill(scene);
            var consumer = SlowConsumer.stall(scene, 0);
            SlowConsumer.settle(scene);

            scene.step("the consumer went on, and asked for one response at a time");
            long start = System.nanoTime();
            for (int offset = 1; offset < 200; offset++) {
                consumer.askFor(1).expect(consumed(offset, String.valueOf(offset)), WAKE);
                if (System.nanoTime() - start > 4 * Scene.LIMIT.toNanos()) {
                    throw scene.story("Each response waits for a timer.", WAKE);
                }
            }

            scene.step("the consumer stopped reading again");
            requireFewReads(scene, 200);
        }
    }

    @Test
    void doesNotPollTheConsumer() throws Exception {
        try (Scene scene = Scene.start(this::service)) {
            SlowConsumer.fill(scene);
            SlowConsumer.stall(scene, 0);
            for (int wakeUps = 0; wakeUps < 3; wakeUps++) { // two may be spurious
                SlowConsumer.settle(scene);
                long before = scene.watch.readyChecks.get();
                if (!scene.within(QUIET, () -> scene.watch.readyChecks.get() > before)) {
                    return;
                }
            }
            scene.step("the service called isReady() again and again");
            throw scene.story(
                    "The service polls a consumer that does not read.",
                    "Wait without a timeout. " + WAKE);
        }
    }

    @Test
    void servesOtherClientsMeanwhile() throws Exception {
        String advice =
                "A slow consumer delays another client. Give each stream its own thread and its own"
                        + " lock.";
        try (Scene scene = Scene.start(this::service)) {
            SlowConsumer.fill(scene);
            SlowConsumer.stall(scene, 0);
            SlowConsumer.settle(scene);

            scene.step("other clients called");
            scene.call(getProduceMethod(), produceRecord("new"))
                    .expect(produced(RECORDS, 1), advice);
            scene.call(getConsumeStreamMethod(), consume(RECORDS))
                    .expect(consumed(RECORDS, "new"), advice);
        }
    }

    @Test
    void endsTheThreadOfASlowConsumerThatLeaves() throws Exception {
        try (Scene scene = Scene.start(this::service)) {
            SlowConsumer.fill(scene);
            List<Call<?, ?>> consumers = new ArrayList<>();
            for (int i = 0; i < CONSUMERS; i++) {
                consumers.add(SlowConsumer.stall(scene, 0));
            }
            SlowConsumer.settle(scene);

            cancel(
                    scene,
                    consumers,
                    "A cancelled call never becomes ready: let the on-cancel handler wake the"
                            + " sender, too.");
        }
    }

    @Test
    void endsTheThreadOfAWaitingConsumerThatLeaves() throws Exception {
        try (Scene scene = Scene.start(this::service)) {
            scene.fill("a");
            List<Call<?, ?>> consumers = new ArrayList<>();
            for (int i = 0; i < CONSUMERS; i++) {
                consumers.add(
                        scene.call(getConsumeStreamMethod(), consume(0))
                                .expect(consumed(0, "a"), WAKE));
            }
            SlowConsumer.settle(scene);

            cancel(
                    scene,
                    consumers,
                    "Wait in log.await for a second at a time, and look at isCancelled() in"
                            + " between.");
        }
    }

    @Test
    void interruptsNoThreadThatReadsTheLog() throws Exception {
        try (Scene scene = Scene.start(this::service)) {
            scene.fill("a");
            scene.log.holdReads(true);
            var consumer = scene.call(getConsumeStreamMethod(), consume(0));
            scene.within(Scene.LIMIT, () -> scene.log.heldReads() > 0);
            scene.step("the service called log.read, and the disk was slow");

            consumer.cancel();
            scene.step("the consumer cancelled its call");
            // A service that reads in a handler hears of the cancellation only after the read.
            scene.within(Duration.ofSeconds(2), () -> scene.watch.cancellations.get() > 0);
            scene.log.holdReads(false);
            scene.within(Scene.LIMIT, () -> scene.log.heldReads() == 0);

            if (scene.log.wasReadInterrupted()) {
                throw scene.story(
                        "The service interrupted a thread in log.read.",
                        "An interrupt closes a FileChannel for all threads. Wake the sender without"
                                + " one.");
            }
        }
    }

    @Test
    void readsLittleForAConsumerThatStopsAtTheEndOfTheLog() throws Exception {
        try (Scene scene = Scene.start(this::service)) {
            scene.fill("a");
            SlowConsumer.stall(scene, 0);
            SlowConsumer.settle(scene);

            SlowConsumer.fill(scene);

            requireFewReads(scene, 1);
        }
    }

    @Test
    void keepsSlowConsumersApart() throws Exception {
        String advice =
                "Give each stream its own lock, its own offset and its own note of a cancellation.";
        try (Scene scene = Scene.start(this::service)) {
            SlowConsumer.fill(scene);
            var first = SlowConsumer.stall(scene, 0);
            var second = scene.open(getConsumeStreamMethod()).send(consume(7)).finish();
            scene.step("that consumer has not begun to read");
            var third = SlowConsumer.stall(scene, 0);
            SlowConsumer.settle(scene);

            third.cancel();
            scene.step("the third consumer cancelled its call, and the others went on");
            scene.within(Scene.LIMIT, () -> scene.watch.cancellations.get() > 0);

            for (int i = 0; i < 3; i++) {
                second.askFor(1).expect(consumed(7 + i, String.valueOf(7 + i)), advice);
                first.askFor(1).expect(consumed(1 + i, String.valueOf(1 + i)), advice);
            }
        }
    }

    private static void cancel(Scene scene, List<Call<?, ?>> consumers, String advice) {
        consumers.forEach(Call::cancel);
        scene.step("all %s consumers cancelled their calls".formatted(CONSUMERS));

        if (!scene.within(Scene.LIMIT, () -> threadsInService(scene) < CONSUMERS)) {
            scene.step("seconds later, their threads are still there");
            throw scene.story("The thread of a cancelled stream does not end.", advice);
        }
    }

    /// Counts the threads that have read the log and still run the reader's code. A thread that is
    /// back in a pool does not count.
    private static long threadsInService(Scene scene) {
        return scene.log.readers().stream()
                .filter(thread ->
                        Stream.of(thread.getStackTrace())
                                .anyMatch(frame ->
                                        frame.getClassName().startsWith(scene.servicePackage)))
                .count();
    }
}
