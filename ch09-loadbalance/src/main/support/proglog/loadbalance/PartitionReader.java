package proglog.loadbalance;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import proglog.LogRecord;

/// Reads one partition ahead of a [TopicConsumer], on a thread of its own.
///
/// The thread fills a buffer, adds this reader to the consumer's queue, and waits until the
/// consumer has emptied the buffer. So the buffer has one owner at a time. All methods are for the
/// consumer's thread, but any thread may ask for the [#logEnd] or close the reader.
final class PartitionReader implements AutoCloseable {

    private static final int BUFFER_RECORDS = 1024;
    private static final int BUFFER_BYTES = 256 * 1024;

    private final int partition;
    private final NamedLog log;
    private final Consumer source;
    private final Queue<PartitionReader> ready;
    private final Thread thread = Thread.ofVirtual().name("partition").unstarted(this::run);
    private final Semaphore emptied = new Semaphore(0);
    private final Queue<LogRecord> buffer = new ArrayDeque<>();
    private @Nullable RuntimeException failure; // follows the buffer's records; has the same owner
    private long position;
    private long end = Long.MAX_VALUE;
    private Optional<Instant> unsaved = Optional.empty(); // the time of the last record taken

    /// A reader that owns `source`, and is in `ready` whenever [#take] may be called.
    PartitionReader(int partition, NamedLog log, Consumer source, Queue<PartitionReader> ready) {
        this.partition = partition;
        this.log = log;
        this.source = source;
        this.ready = ready;
        this.position = source.position();
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                fill();
                ready.add(this);
                emptied.acquire();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException ended) {
            failure = ended;
            ready.add(this);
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
        unsaved = Optional.of(record.appendedAt());
        return new TopicMessage(
                partition,
                record.offset(),
                record.appendedAt(),
                Message.ofEnvelope(record.value()));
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

    /// Saves the position under `name`, if a record was taken since the last save.
    void save(String name, Attempts attempts) {
        if (unsaved.isPresent()) {
            new PositionsClient(log.envelopes().channel(), attempts).save(name, position, unsaved);
            unsaved = Optional.empty();
        }
    }

    @Override
    public void close() {
        source.close();
        thread.interrupt();
    }
}
