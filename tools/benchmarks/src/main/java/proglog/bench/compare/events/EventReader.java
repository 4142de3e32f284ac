package proglog.bench.compare.events;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import proglog.bench.Await;

/// Reads what was written since it was made, and verifies the count. For one thread only.
final class EventReader {

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> starts;

    /// Begins at the present end of the consumer's partitions.
    EventReader(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
        this.starts = consumer.endOffsets(consumer.assignment());
    }

    /// Reads all `written` records, and again until `time` has passed. Returns how many it read.
    long read(long written, Duration time) throws IOException {
        long start = System.nanoTime();
        Map<TopicPartition, Long> ends = consumer.endOffsets(starts.keySet());
        long total = 0;
        do {
            long count = readTo(ends);
            if (count != written) {
                throw new IOException(
                        "%s records were acknowledged, and %s read".formatted(written, count));
            }
            total += count;
        } while (System.nanoTime() - start < time.toNanos());
        return total;
    }

    private long readTo(Map<TopicPartition, Long> ends) throws IOException {
        starts.forEach(consumer::seek);
        consumer.resume(starts.keySet());
        int unfinished = ends.size() - pauseFinished(ends.keySet(), ends);
        long count = 0;
        while (unfinished > 0) {
            var records = consumer.poll(Await.TIMEOUT);
            if (records.isEmpty() && records.nextOffsets().isEmpty()) {
                throw new IOException(
                        "no record came after %s, before the ends %s".formatted(count, ends));
            }
            count += records.count();
            unfinished -= pauseFinished(records.nextOffsets().keySet(), ends);
        }
        return count;
    }

    // A finished partition would be fetched in vain, at the nodes' cost.
    private int pauseFinished(Iterable<TopicPartition> partitions, Map<TopicPartition, Long> ends) {
        int finished = 0;
        for (TopicPartition partition : partitions) {
            if (consumer.position(partition) >= ends.getOrDefault(partition, 0L)) {
                consumer.pause(List.of(partition));
                finished++;
            }
        }
        return finished;
    }
}
