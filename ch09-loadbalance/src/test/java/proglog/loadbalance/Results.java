package proglog.loadbalance;

import java.util.stream.IntStream;

/// Gives a batch its result on the test's own thread.
final class Results {

    private Results() {}

    static void complete(ProducerBatch batch, long firstOffset) {
        run(batch.completion(firstOffset));
    }

    static void fail(ProducerBatch batch, RuntimeException reason) {
        run(batch.completion(batch.failure(reason)));
    }

    private static void run(CallbackRunner.Job job) {
        IntStream.range(0, job.steps()).forEach(job.step());
    }
}
