package proglog.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.grpc.RemoteLog;
import proglog.torture.progress.Wait;

/// A client that appends batches through any node, and retries until a deadline. For one thread
/// only.
///
/// With a producer id it retries after an unknown outcome, too; without, only after a rejection.
final class Writer {

    private static final Duration ATTEMPT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_VALUES = 5;
    private static final int RETRY_MILLIS = 20;

    private final int number;
    private final long producer;
    private final Random random;
    private final ClientContext context;
    private final LeaderTrailers trailers = new LeaderTrailers();
    private final List<RemoteLog> logs = new ArrayList<>();
    private int node = 1;

    private Writer(int number, long producer, Random random, ClientContext context) {
        this.number = number;
        this.producer = producer;
        this.random = random;
        this.context = context;
    }

    /// The writer with this number; odd ones have a producer id.
    static Writer of(int number, long seed, ClientContext context) {
        Random random = new Random(seed ^ number * 0x9e3779b97f4a7c15L);
        Writer writer =
                new Writer(number, number % 2 == 1 ? random.nextLong() | 1 : 0, random, context);
        IntStream.rangeClosed(1, context.connections().count())
                .forEach(node -> writer.logs.add(context.connections().log(node, writer.trailers)));
        return writer;
    }

    /// Appends until the run is over, with a pause after each batch.
    void run(long pauseMillis, Advances advances) throws InterruptedException {
        for (int operation = 0; context.pause(pauseMillis); operation++) {
            Operation.Append append = append(operation, 1 + random.nextInt(MAX_VALUES));
            if (append.outcome() instanceof Operation.Outcome.Acknowledged) {
                advances.add(append.end());
            }
        }
    }

    /// Appends one batch, and records the outcome.
    Operation.Append append(int operation, int size) throws InterruptedException {
        List<Bytes> values =
                IntStream.range(0, size)
                        .mapToObj(index -> new ValueId(number, operation, index).value())
                        .toList();
        ProducerSequence sequence =
                isIdentified()
                        ? new ProducerSequence(producer, operation + 1L)
                        : ProducerSequence.NONE;
        long start = context.history().now();
        Attempts attempts = new Attempts();
        Operation.Outcome outcome = attempts.make(new Batch(values, sequence));
        Operation.Append append =
                new Operation.Append(
                        number,
                        operation,
                        size,
                        isIdentified(),
                        attempts.count,
                        start,
                        context.history().now(),
                        outcome);
        context.history().add(append);
        if (outcome instanceof Operation.Outcome.Acknowledged(long offset, var _)) {
            context.acknowledge(offset + size);
        }
        return append;
    }

    private boolean isIdentified() {
        return producer != 0;
    }

    /// The attempts to append one batch.
    private final class Attempts {

        private final Wait wait = context.patience().of(TIMEOUT).begin();
        private int count;
        private boolean isUnknown;

        Operation.Outcome make(Batch batch) throws InterruptedException {
            while (!wait.hasPassed()) {
                if (count > 0) {
                    context.pause(RETRY_MILLIS);
                }
                chooseNode();
                count++;
                try {
                    OffsetRange range = logs.get(node - 1).append(batch, Deadline.after(ATTEMPT));
                    return new Operation.Outcome.Acknowledged(range.first(), trailers.last());
                } catch (LogUnavailableException _) {
                    // not stored: try again
                } catch (OutcomeUnknownException _) {
                    isUnknown = true;
                    if (!isIdentified()) {
                        break;
                    }
                }
            }
            return isUnknown ? new Operation.Outcome.Unknown() : new Operation.Outcome.Rejected();
        }

        // Usually the node that answered last; another one after a failure, and now and then.
        private void chooseNode() {
            if (count > 0 || random.nextInt(8) == 0) {
                node = 1 + random.nextInt(logs.size());
                context.connections().retry(node);
            }
        }
    }
}
