package proglog.loadbalance;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import proglog.LogRecord;

/// Reads one partition ahead of a [TopicConsumer], on a thread of its own.
///
/// The thread fills a buffer, adds this reader to the consumer's queue, and waits until the
/// consumer has emptied the buffer. So the buffer has one owner at a time. All methods are for the
/// consumer's thread, but any thread may start or close the reader, or ask for the [#logEnd].
final class PartitionReader implements AutoCloseable {

    private static final int BUFFER_RECORDS = 1024;
    private static final int BUFFER_BYTES = 256 * 1024;
    private static final long OPENING_MILLIS = 1_000;

    // Each idle stream asks whether its server stalls. The later partitions of a large topic ask
    // more rarely, and at different times.
    private static final int WITHOUT_SLACK = 32;
    private static final long SLACK_STEP_MILLIS = 50;
    private static final long MAX_SLACK_MILLIS = 60_000;

    private final int partition;
    private final NamedLog log;
    private final Consumer source;
    private final Queue<PartitionReader> ready;
    private final Thread thread = Thread.ofVirtual().name("partition").unstarted(this::run);
    private final Semaphore emptied = new Semaphore(1);
    private final CountDownLatch opened = new CountDownLatch(1);
    private final Queue<LogRecord> buffer = new ArrayDeque<>();
    private @Nullable RuntimeException failure; // follows the buffer's records; has the same owner
    private long position;
    private volatile long end = Long.MAX_VALUE;
    private volatile OptionalLong saved; // the position that the cluster has
    private Optional<Instant> lastTime = Optional.empty(); // of the last record taken

    /// Where a reader begins, and whether the cluster has that as the consumer's position.
    record Start(long offset, boolean isSaved) {}

    /// A reader that is in `ready` whenever [#take] may be called.
    PartitionReader(int partition, NamedLog log, Start start, Queue<PartitionReader> ready) {
        long offset = start.offset();
        long slack =
                (Math.max(0, partition - WITHOUT_SLACK) * SLACK_STEP_MILLIS) % MAX_SLACK_MILLIS;
        this.partition = partition;
        this.log = log;
        this.source = log.envelopes().consumer(offset, Optional.empty(), Duration.ofMillis(slack));
        this.ready = ready;
        this.position = offset;
        this.saved = start.isSaved() ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    /// Starts to read. If records are due before an end, it waits briefly for the first ones, so
    /// that a caller can bound the streams that are being opened. Returns whether they have come.
    boolean start() {
        thread.start();
        try {
            return end != Long.MAX_VALUE && opened.await(OPENING_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    // The stream ends with the last record, because a connection has room for a limited number.
    private void run() {
        try (source) {
            while (source.position() < end) {
                emptied.acquire();
                fill();
                ready.add(this);
                opened.countDown();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException ended) {
            failure = ended;
            ready.add(this);
        } finally {
            opened.countDown();
        }
    }

    private void fill() throws InterruptedException {
        long bytes = 0;
        do {
            LogRecord record = source.next();
            buffer.add(record);
            bytes += record.value().length();
        } while (buffer.size() < BUFFER_RECORDS && bytes < BUFFER_BYTES && source.isReady());
    }

    /// Returns the next record, and goes to the back of the queue. A failure is thrown in each
    /// turn.
    TopicMessage take() {
        LogRecord record = buffer.poll();
        if (buffer.isEmpty() && failure == null) {
            emptied.release();
        } else {
            ready.add(this);
        }
        if (record == null) {
            throw Objects.requireNonNull(failure);
        }
        position = record.offset() + 1;
        lastTime = Optional.of(record.appendedAt());
        return new TopicMessage(
                partition,
                record.offset(),
                record.appendedAt(),
                Message.ofEnvelope(record.value()),
                Message.timestampMillis(record.value()));
    }

    long position() {
        return position;
    }

    long logEnd() {
        return log.offsets().next();
    }

    void stopAt(long offset) {
        end = Math.min(end, offset);
    }

    boolean isAtEnd() {
        return position >= end;
    }

    boolean isUnsaved() {
        return !saved.equals(OptionalLong.of(position));
    }

    /// A task for any thread, which saves the present position under `name`, and returns it.
    Supplier<Long> saving(String name, Attempts attempts) {
        long offset = position;
        Optional<Instant> previous = lastTime;
        return () -> {
            new PositionsClient(log.envelopes().channel(), attempts).save(name, offset, previous);
            saved = OptionalLong.of(offset);
            return offset;
        };
    }

    @Override
    public void close() {
        source.close();
        thread.interrupt();
    }
}
