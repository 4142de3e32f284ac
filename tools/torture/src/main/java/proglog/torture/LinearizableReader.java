package proglog.torture;

import java.time.Duration;
import java.util.Random;
import proglog.CommitLogException;
import proglog.Consistency;
import proglog.Deadline;
import proglog.OffsetOutOfRangeException;

/// A client that sends linearizable reads to any node, mostly for the latest acknowledged record.
/// For one thread only.
final class LinearizableReader {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Random random;
    private final ClientContext context;

    LinearizableReader(Random random, ClientContext context) {
        this.random = random;
        this.context = context;
    }

    /// Reads until the run is over, with a pause after each read.
    void run(long pauseMillis) throws InterruptedException {
        while (context.pause(pauseMillis)) {
            long last = context.next() - 1;
            if (last >= 0) {
                read(random.nextInt(10) == 0 ? random.nextLong(last + 1) : last);
            }
        }
    }

    private void read(long offset) {
        int node =
                1
                        + random.nextInt(
                                context.connections().count()
                                        - 1); // not the spare, which is rarely running
        context.connections().retry(node);
        long start = context.history().now();
        Operation.Answer answer = ask(node, offset);
        context.history()
                .add(
                        new Operation.Read(
                                "n" + node, offset, start, context.history().now(), answer));
    }

    private Operation.Answer ask(int node, long offset) {
        try {
            var record =
                    context.connections()
                            .log(node)
                            .read(offset, Consistency.LINEARIZABLE, Deadline.after(TIMEOUT));
            context.observed().note("n" + node, record);
            return Operation.Answer.FOUND;
        } catch (OffsetOutOfRangeException outside) {
            return offset < outside.range().first()
                    ? Operation.Answer.DELETED
                    : Operation.Answer.MISSING;
        } catch (CommitLogException _) {
            return Operation.Answer.NONE;
        }
    }
}
