package proglog.loadbalance;

import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// Reads all partitions of a [Topic], with the guarantees of a [Consumer] in each. Not thread-safe,
/// but any thread may close it.
///
/// The partitions that have records take turns, so a busy or unavailable partition does not delay
/// the others. A partition that is added later is read from its first record.
public final class TopicConsumer implements AutoCloseable {

    private static final Duration CHECK_PERIOD = Duration.ofMillis(100);

    private final KnownPartitions partitions;
    private final Optional<String> name;
    private final Attempts attempts;
    private final BiFunction<Integer, NamedLog, Consumer> sources;
    private final List<PartitionReader> readers = new CopyOnWriteArrayList<>();
    private final BlockingQueue<PartitionReader> ready = new LinkedBlockingQueue<>();
    private CompletableFuture<?> adding = CompletableFuture.allOf();
    private boolean hasEnd;
    private int unfinished; // how many partitions have not reached their end, if there is one
    private volatile boolean isClosed; // only ever becomes true

    private TopicConsumer(
            KnownPartitions partitions,
            Optional<String> name,
            Attempts attempts,
            BiFunction<Integer, NamedLog, Consumer> sources) {
        this.partitions = partitions;
        this.name = name;
        this.attempts = attempts;
        this.sources = sources;
    }

    /// @param sources opens a consumer of the envelopes of a partition
    static TopicConsumer start(
            KnownPartitions partitions,
            Optional<String> name,
            Attempts attempts,
            BiFunction<Integer, NamedLog, Consumer> sources) {
        TopicConsumer consumer = new TopicConsumer(partitions, name, attempts, sources);
        try {
            consumer.addReaders();
            return consumer;
        } catch (RuntimeException failure) {
            consumer.close();
            throw failure;
        }
    }

    private void addReaders() {
        List<NamedLog> all = partitions.recent();
        for (int partition = readers.size(); partition < all.size() && !isClosed; partition++) {
            NamedLog log = all.get(partition);
            PartitionReader reader =
                    new PartitionReader(partition, log, sources.apply(partition, log), ready);
            readers.add(reader);
            reader.start();
            if (isClosed) {
                reader.close();
            }
        }
    }

    // In the background, because a new partition may have no leader yet. A failure is retried.
    private void addNewPartitions() {
        if (!hasEnd && partitions.recent().size() > readers.size() && adding.isDone()) {
            adding = CompletableFuture.runAsync(this::addReaders, Thread::startVirtualThread);
        }
    }

    /// Returns the next record of any partition, and waits until there is one. Throws a
    /// `NoSuchElementException` unless [#hasNext].
    public TopicMessage next() throws InterruptedException {
        return take(Deadline.never())
                .orElseThrow(() -> new NoSuchElementException("the consumer has reached its end"));
    }

    /// Returns the next record of any partition; empty if none has come within `wait`.
    public Optional<TopicMessage> poll(Duration wait) throws InterruptedException {
        return take(Deadline.after(wait));
    }

    private Optional<TopicMessage> take(Deadline deadline) throws InterruptedException {
        while (hasNext()) {
            if (isClosed) {
                throw LogUnavailableException.closed();
            }
            addNewPartitions();
            PartitionReader reader =
                    ready.poll(
                            deadline.atMost(CHECK_PERIOD).remainingNanos(), TimeUnit.NANOSECONDS);
            if (reader != null && !reader.isAtEnd()) {
                TopicMessage message = reader.take();
                unfinished -= reader.isAtEnd() ? 1 : 0;
                return Optional.of(message);
            }
            if (reader == null && deadline.hasPassed()) {
                break;
            }
        }
        return Optional.empty();
    }

    /// Makes this consumer stop after the records that were acknowledged before this call.
    public void stopAtEnd() {
        // The task ends, because the client's timeout bounds each call that opens a partition.
        adding.handle((done, retriedBelow) -> true).join();
        var unused = partitions.refresh();
        addReaders();
        List<Long> ends = FanOut.map(readers, PartitionReader::logEnd);
        for (int partition = 0; partition < ends.size(); partition++) {
            readers.get(partition).stopAt(ends.get(partition));
        }
        unfinished = (int) readers.stream().filter(reader -> !reader.isAtEnd()).count();
        hasEnd = true;
    }

    /// Whether another record will come. Without [#stopAtEnd], that is always so.
    public boolean hasNext() {
        return !hasEnd || unfinished > 0;
    }

    /// For each partition, the offset after the last record that was returned, or else the start.
    public List<Long> positions() {
        return readers.stream().map(PartitionReader::position).toList();
    }

    /// Commits the [#positions] that have changed, under this consumer's name. Each partition
    /// stores its own position, so after a failure some may be saved; it is safe to call this
    /// again.
    public void save() {
        String consumer =
                name.orElseThrow(
                        () -> new IllegalStateException("only a consumer with a name can save"));
        readers.forEach(reader -> reader.save(consumer, attempts));
    }

    @Override
    public void close() {
        isClosed = true;
        readers.forEach(PartitionReader::close);
    }
}
