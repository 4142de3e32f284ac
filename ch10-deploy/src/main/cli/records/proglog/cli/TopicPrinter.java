package proglog.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.grpc.ConsumeOptions;
import proglog.grpc.ShownRecord;
import proglog.grpc.WaitNotice;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.Topic;
import proglog.loadbalance.TopicConsumer;
import proglog.loadbalance.TopicMessage;

/// Prints the records of all partitions, for `consume --topic`. Not thread-safe.
final class TopicPrinter {

    private static final Duration IDLE = Duration.ofMillis(100);
    private static final Duration SAVE_PERIOD = Duration.ofSeconds(1);

    private final Proglog cluster;
    private final Topic topic;
    private final Optional<String> name;
    private final ConsumeOptions options;

    /// @param name under which the positions are saved
    TopicPrinter(Proglog cluster, String topic, Optional<String> name, ConsumeOptions options) {
        this.cluster = cluster;
        this.topic = cluster.topic(topic);
        this.name = name;
        this.options = options;
    }

    void print(boolean readsCommitted, OutputStream out) throws IOException, InterruptedException {
        Topic view = readsCommitted ? topic.readCommitted() : topic;
        ConsumeOptions.Output output = options.output(out);
        List<OffsetRange> before = name.isPresent() ? List.of() : offsets();
        try (TopicConsumer consumer =
                name.isPresent()
                        ? view.consumer(name.get())
                        : view.consumer(starts(before, readsCommitted))) {
            // A saved position may be ahead of an end that was read before it.
            requireReadable(view, consumer.positions(), name.isPresent() ? offsets() : before);
            if (!options.follows()) {
                consumer.stopAtEnd();
            }
            try {
                copy(consumer, output);
            } catch (OffsetOutOfRangeException overtaken) {
                requireReadable(view, consumer.positions(), offsets()); // names the partition
                throw overtaken;
            } finally {
                output.flush();
            }
        }
    }

    private List<OffsetRange> offsets() {
        return SelectedLog.offsetsOf(SelectedLog.partitions(topic, cluster)).toList();
    }

    private List<Long> starts(List<OffsetRange> offsets, boolean readsCommitted)
            throws InterruptedException {
        List<Long> starts = new ArrayList<>();
        long longest = 0;
        for (NamedLog partition : topic.partitions().subList(0, offsets.size())) {
            NamedLog view = readsCommitted ? partition.readCommitted() : partition;
            Proglog log = partition.envelopes();
            OffsetRange there = offsets.get(starts.size());
            starts.add(
                    options.lastRecords().isPresent()
                            ? Tail.start(
                                    view.envelopes()::consumer,
                                    view.offsets(),
                                    options.lastRecords().get())
                            : options.start(log.log()).orElse(there.first()));
            longest = Math.max(longest, there.next());
        }
        // Partitions differ in length, so an offset is a mistake only if it is past all their ends.
        long lowest = Collections.min(starts);
        if (lowest > longest && !options.follows()) {
            throw new OffsetOutOfRangeException(lowest, new OffsetRange(0, longest));
        }
        return starts;
    }

    private void requireReadable(Topic view, List<Long> positions, List<OffsetRange> offsets) {
        List<NamedLog> logs = view.partitions();
        int count = Math.min(positions.size(), offsets.size()); // the topic may have grown
        for (int partition = 0; partition < count; partition++) {
            NamedLog log = logs.get(partition);
            long position = positions.get(partition);
            OffsetRange there = offsets.get(partition);
            if (position < there.first()) { // a committed reader does not miss aborted records
                long first = log.offsets().first();
                there = new OffsetRange(Math.min(first, there.next()), there.next());
            }
            if (position < there.first() || (name.isPresent() && position > there.next())) {
                var outside = new OffsetOutOfRangeException(position, there);
                throw name.isPresent()
                        ? LostPositionException.saved(Optional.of(log.name()), name.get(), outside)
                        : LostPositionException.inPartition(partition, outside);
            }
        }
    }

    private void copy(TopicConsumer consumer, ConsumeOptions.Output output)
            throws IOException, InterruptedException {
        Deadline nextSave = Deadline.after(SAVE_PERIOD);
        boolean isWaiting = false;
        while (consumer.hasNext() && !output.isComplete()) {
            Optional<TopicMessage> next = consumer.poll(Duration.ZERO);
            if (next.isEmpty()) {
                if (!isWaiting) {
                    output.flush();
                    output.awaitRecords();
                }
                next = consumer.poll(IDLE);
            }
            if (next.isPresent()) {
                output.print(shown(next.get()), OptionalInt.of(next.get().partition()));
            }
            if (next.isPresent() && nextSave.hasPassed()) {
                save(consumer, output);
                nextSave = Deadline.after(SAVE_PERIOD);
            } else if (next.isEmpty() && name.isPresent()) {
                consumer.save(); // the output is flushed
            }
            isWaiting = next.isEmpty();
        }
        save(consumer, output);
    }

    // A position is saved only after the records before it are written.
    private void save(TopicConsumer consumer, ConsumeOptions.Output output) throws IOException {
        output.flush();
        if (name.isPresent()) {
            WaitNotice.waitFor("the position to be saved");
            consumer.save();
        }
    }

    private static ShownRecord shown(TopicMessage stored) {
        Message message = stored.message();
        return new ShownRecord(
                new LogRecord(stored.offset(), stored.appendedAt(), message.value()),
                message.key(),
                message.headers());
    }
}
