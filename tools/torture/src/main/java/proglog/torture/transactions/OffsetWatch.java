package proglog.torture.transactions;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import proglog.torture.progress.Wait;

/// Samples the end and the last stable offset of partitions. For many threads.
final class OffsetWatch implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Admin admin;
    private final Recorder recorder;

    private OffsetWatch(Admin admin, Recorder recorder) {
        this.admin = admin;
        this.recorder = recorder;
    }

    static OffsetWatch connect(Topics topics, Recorder recorder) {
        return new OffsetWatch(Admin.create(topics.settings()), recorder);
    }

    /// Records samples of all partitions until the `crew` stops.
    void run(Crew crew) throws InterruptedException {
        while (!crew.isStopping()) {
            Map<TopicPartition, Long> ends = list(Topics.ALL, IsolationLevel.READ_UNCOMMITTED);
            long time = recorder.harness().patience().time().now();
            list(Topics.ALL, IsolationLevel.READ_COMMITTED)
                    .forEach((partition, stable) -> {
                        Long end = ends.get(partition);
                        if (end != null) {
                            recorder.sampled(new OffsetSample(partition, time, end, stable));
                        }
                    });
            Thread.sleep(PAUSE);
        }
    }

    /// Waits until no transaction is open in `partitions`, and returns their ends.
    Optional<Map<TopicPartition, Long>> awaitStable(List<TopicPartition> partitions)
            throws InterruptedException {
        Wait wait = recorder.harness().patience().begin();
        do {
            Map<TopicPartition, Long> ends = list(partitions, IsolationLevel.READ_UNCOMMITTED);
            wait.reach(ends.size());
            if (ends.size() == partitions.size()
                    && ends.equals(list(partitions, IsolationLevel.READ_COMMITTED))) {
                return Optional.of(ends);
            }
        } while (wait.pause(PAUSE));
        return Optional.empty();
    }

    // Leaves out the partitions whose leaders do not respond.
    private Map<TopicPartition, Long> list(List<TopicPartition> partitions, IsolationLevel level)
            throws InterruptedException {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, OffsetSpec.latest()));
        var options = new ListOffsetsOptions(level).timeoutMs((int) Topics.CALL.toMillis());
        var result = admin.listOffsets(asked, options);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                offsets.put(partition, result.partitionResult(partition).get().offset());
            } catch (ExecutionException failure) {
                recorder.failed("the offsets of " + partition, failure);
            }
        }
        return offsets;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
