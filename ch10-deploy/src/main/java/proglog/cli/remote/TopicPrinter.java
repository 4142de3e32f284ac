package proglog.cli.remote;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.cli.terminal.LostPositionException;
import proglog.grpc.cli.ConsumeOptions;
import proglog.grpc.cli.ShownRecord;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.FanOut;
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
        this.topic = cluster.topic(topic).readUncommitted();
        this.name = name;
        this.options = options;
    }

    void print(boolean readsCommitted, OutputStream out) throws IOException, InterruptedException {
        ConsumeOptions.Output output = options.output(out);
        // A consumer without an end finds further partitions by itself.
        List<NamedLog> logs = options.follows() ? topic.partitions() : topic.confirmedPartitions();
        Topic view = readsCommitted ? topic.readCommitted() : topic;
        List<OffsetRange> before = name.isPresent() ? List.of() : offsets(logs);
        try (TopicConsumer consumer =
                name.isPresent()
                        ? view.consumer(name.get())
                        : view.consumer(starts(logs, before, readsCommitted))) {
            // A saved position may be ahead of an end that was read before it.
            List<OffsetRange> there = name.isPresent() ? offsets(logs) : before;
            requireReadable(logs, readsCommitted, consumer.positions(), there);
            if (!options.follows() && readsCommitted) {
                consumer.stopAtEnd();
            } else if (!options.follows()) {
                consumer.stopAt(there.stream().map(OffsetRange::next).toList());
            }
            try {
                copy(consumer, output);
            } catch (OffsetOutOfRangeException overtaken) {
                List<NamedLog> now = topic.partitions(); // the check names the partition
                requireReadable(now, readsCommitted, consumer.positions(), offsets(now));
                throw overtaken;
            } finally {
                output.flush();
            }
        }
    }

    private static List<OffsetRange> offsets(List<NamedLog> logs) {
        return FanOut.CALLS.map(logs, NamedLog::offsets);
    }

    private static List<Integer> numbers(int partitions) {
        return IntStream.range(0, partitions).boxed().toList();
    }

    private List<Long> starts(
            List<NamedLog> logs, List<OffsetRange> offsets, boolean readsCommitted) {
        // --tail counts its records by reading them, and gets a millisecond for each.
        Duration counting =
                Duration.ofMillis(
                        Math.clamp(options.lastRecords().orElse(0L), 0, Integer.MAX_VALUE));
        List<Long> starts =
                FanOut.CALLS
                        .allowing(counting)
                        .map(
                                numbers(logs.size()),
                                i -> start(logs.get(i), offsets.get(i), readsCommitted));
        // Partitions differ in length, so an offset is a mistake only if it is past all their ends.
        long lowest = Collections.min(starts);
        long longest = offsets.stream().mapToLong(OffsetRange::next).max().orElseThrow();
        if (lowest > longest && !options.follows()) {
            PartitionEnds ends = PartitionEnds.in(cluster);
            for (int i = 0; i < logs.size(); i++) {
                var all = ends.withMarkers(Optional.of(logs.get(i).name()), offsets.get(i));
                longest = Math.max(longest, all.next());
            }
            if (lowest > longest) {
                throw new OffsetOutOfRangeException(lowest, new OffsetRange(0, longest));
            }
        }
        return starts;
    }

    private long start(NamedLog log, OffsetRange there, boolean readsCommitted) {
        if (options.lastRecords().isEmpty()) {
            return options.start(log.envelopes().log()).orElse(there.first());
        }
        NamedLog view = readsCommitted ? log.readCommitted() : log;
        try {
            return Tail.start(
                    view.envelopes()::consumer,
                    readsCommitted ? view.offsets() : there,
                    options.lastRecords().get());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while counting records", interrupt);
        }
    }

    private void requireReadable(
            List<NamedLog> logs,
            boolean readsCommitted,
            List<Long> positions,
            List<OffsetRange> offsets) {
        int count = Math.min(positions.size(), offsets.size()); // the topic may have grown
        // A committed reader does not miss aborted records.
        List<Long> firsts =
                FanOut.CALLS.map(
                        numbers(count),
                        i ->
                                readsCommitted && positions.get(i) < offsets.get(i).first()
                                        ? logs.get(i).readCommitted().offsets().first()
                                        : offsets.get(i).first());
        for (int partition = 0; partition < count; partition++) {
            NamedLog log = logs.get(partition);
            long position = positions.get(partition);
            long next = offsets.get(partition).next();
            OffsetRange there = new OffsetRange(Math.min(firsts.get(partition), next), next);
            if (name.isPresent()) {
                there = PartitionEnds.upTo(position, there, Optional.of(log.name()), cluster);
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
                message.headers(),
                stored.timestampMillis());
    }
}
