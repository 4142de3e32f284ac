package proglog.course.grpc;

import static proglog.v1.LogGrpc.getConsumeStreamMethod;

import io.grpc.BindableService;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.IntStream;
import proglog.course.Log;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;

/// A consumer of a long log that takes one response and then stops reading.
public final class SlowConsumer {

    static final int RECORDS = 5_000;

    private SlowConsumer() {}

    /// Lets such a consumer call a service, and says how many records the service has read for it.
    public static String run(Function<Log, BindableService> service)
            throws IOException, InterruptedException {
        try (Scene scene = Scene.start(service)) {
            fill(scene);
            stall(scene, 0);
            settle(scene);
            return "the consumer took 1 of %s records and stopped; the service has read %s from the log"
                    .formatted(RECORDS, scene.log.reads());
        }
    }

    /// Gives the log [#RECORDS] records, each with its offset as its value.
    static void fill(Scene scene) {
        scene.log.add(IntStream.range(0, RECORDS).mapToObj(String::valueOf).toArray(String[]::new));
        scene.step("the log got " + RECORDS + " records");
    }

    static Call<ConsumeRequest, ConsumeResponse> stall(Scene scene, int batchBytes)
            throws InterruptedException {
        ConsumeRequest request = ConsumeRequest.newBuilder().setMaxBatchBytes(batchBytes).build();
        var consumer = scene.open(getConsumeStreamMethod()).askFor(1).send(request).finish();
        consumer.next(
                "Send a response as soon as isReady() is true. It may be true from the start.");
        scene.step("that consumer stopped reading");
        return consumer;
    }

    /// Waits until the service has stopped reading the log, for a second at most.
    static void settle(Scene scene) {
        for (int i = 0; i < 20; i++) {
            long before = scene.log.reads();
            scene.within(Duration.ofMillis(50), () -> false);
            if (scene.log.reads() == before
                    && scene.log.readers().stream().noneMatch(SlowConsumer::runs)) {
                return;
            }
        }
    }

    /// Waits until no thread that has read the log runs.
    static void awaitSleep(Scene scene) {
        scene.within(
                Duration.ofSeconds(1),
                () -> scene.log.readers().stream().noneMatch(SlowConsumer::runs));
    }

    private static boolean runs(Thread thread) {
        return thread.getState() == Thread.State.RUNNABLE;
    }
}
