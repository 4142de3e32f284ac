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
import java.util.function.Supplier;
import java.util.stream.IntStream;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.loadbalance.PartitionReader.Start;

/// Reads all partitions of a [Topic], with the guarantees of a [Consumer] in each. Not thread-safe,
/// but any thread may close it.
///
/// The partitions that have records take turns, so a busy or unavailable partition does not delay
/// the others. A consumer with an end opens 32 partitions at a time, and an unavailable one keeps
/// its place among them for a second. A partition that is added later is read from its first
/// record. Reading begins with the first call of [#next] or [#poll].
public final class TopicConsumer implements AutoCloseable {

    private static final Duration CHECK_PERIOD = Duration.ofMillis(100);

    private final KnownPartitions partitions;
    private final Optional<String> name;
    private final Attempts attempts;
    private final BiFunction<Integer, NamedLog, Start> starts;
    private final List<PartitionReader> readers = new CopyOnWriteArrayList<>();
    private final BlockingQueue<PartitionReader> ready = new LinkedBlockingQueue<>();
    private CompletableFuture<?> adding = CompletableFuture.allOf();
    private int started; // how many of the readers
    private boolean hasEnd;
    private int unfinished; // how many partitions have not reached their end, if there is one
    private volatile boolean isClosed; // only ever becomes true

    private TopicConsumer(
            KnownPartitions partitions,
            Optional<String> name,
            Attempts attempts,
            BiFunction<Integer, NamedLog, Start> starts) {
        this.partitions = partitions;
        this.name = name;
        this.attempts = attempts;
        this.starts = starts;
    }

    /// @param starts finds the offset at which a partition is read first
    static TopicConsumer start(
            KnownPartitions partitions,
            Optional<String> name,
            Attempts attempts,
            BiFunction<Integer, NamedLog, Start> starts) {
        TopicConsumer consumer = new TopicConsumer(partitions, name, attempts, starts);
        consumer.addReaders();
        return consumer;
    }

    private void addReaders() {
        List<NamedLog> all = partitions.recent();
        // A reader holds nothing before its start, so a failure leaves nothing to close.
        readers.addAll(
                FanOut.CALLS.map(
                        IntStream.range(readers.size(), all.size()).boxed().toList(),
                        partition -> reader(partition, all.get(partition))));
        if (isClosed) {
            close();
        }
    }

    private PartitionReader reader(int partition, NamedLog log) {
        return new PartitionReader(partition, log, starts.apply(partition, log), ready);
    }

    // Not earlier, because a partition that is at its end needs no stream.
    private void startReaders() {
        if (started < readers.size()) {
            List<PartitionReader> added = readers.stream().skip(started).toList();
            started += added.size();
            Thread.ofVirtual()
                    .name("partitions")
                    .start(() ->
                            FanOut.CALLS.forEach(added, PartitionReader::start, hasRecords -> {}));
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
            startReaders();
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

    /// Makes this consumer stop after the records that were acknowledged before this call, or
    /// before an open transaction if it reads committed records. Fails unless every partition has a
    /// leader.
    public void stopAtEnd() {
        awaitAdded();
        var unused = partitions.confirm();
        addReaders();
        stopAt(FanOut.CALLS.map(readers, PartitionReader::logEnd));
    }

    // The task ends, because the client's timeout bounds each call that opens a partition.
    private void awaitAdded() {
        adding.handle((done, retriedLater) -> true).join();
    }

    /// Makes this consumer stop in each partition when its position reaches that element of `ends`,
    /// and at once in any further partition. An earlier end stays in force.
    public void stopAt(List<Long> ends) {
        awaitAdded();
        if (ends.size() > readers.size()) {
            throw new IllegalArgumentException(
                    "%s ends were given, but the consumer has %s partitions"
                            .formatted(ends.size(), readers.size()));
        }
        for (int partition = 0; partition < readers.size(); partition++) {
            readers.get(partition).stopAt(partition < ends.size() ? ends.get(partition) : 0);
        }
        unfinished = (int) readers.stream().filter(reader -> !reader.isAtEnd()).count();
        hasEnd = true;
    }

    /// Whether another record will come. Without [#stopAtEnd] or [#stopAt], that is always so.
    public boolean hasNext() {
        return !hasEnd || unfinished > 0;
    }

    /// For each partition, the offset after the last record that was returned, or else the start.
    public List<Long> positions() {
        return readers.stream().map(PartitionReader::position).toList();
    }

    /// Commits the [#positions] that the cluster does not have yet, under this consumer's name.
    /// That includes the start of an unread partition, so the next consumer fails if retention has
    /// deleted records there. Each partition stores its own position, so after a failure some may
    /// be saved; it is safe to call this again.
    public void save() {
        String consumer =
                name.orElseThrow(
                        () -> new IllegalStateException("only a consumer with a name can save"));
        List<PartitionReader> unsaved =
                readers.stream().filter(PartitionReader::isUnsaved).toList();
        var unused =
                FanOut.CALLS.map(
                        unsaved.stream().map(reader -> reader.saving(consumer, attempts)).toList(),
                        Supplier::get);
    }

    @Override
    public void close() {
        isClosed = true;
        readers.forEach(PartitionReader::close);
    }
}
