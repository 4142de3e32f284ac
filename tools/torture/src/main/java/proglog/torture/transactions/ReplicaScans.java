package proglog.torture.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import proglog.torture.progress.Wait;

/// Reads the replicas of one node with `read_committed`, again and again from their beginning. For
/// one thread at a time.
///
/// No key is written twice, so each scan must be a prefix of the final log, even after compaction.
/// Scans that agree count as one reader in the history, and a scan that differs as a new reader.
final class ReplicaScans {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Replicas replicas;
    private final int node;
    private final Recorder recorder;
    private final Map<TopicPartition, Reader> readers = new HashMap<>();
    private int scans;

    private record Reader(String name, List<Seen> got) {

        boolean agreesWith(List<Seen> scan) {
            for (int i = 0; i < Math.min(got.size(), scan.size()); i++) {
                if (got.get(i).offset() != scan.get(i).offset()
                        || !got.get(i).id().equals(scan.get(i).id())) {
                    return false;
                }
            }
            return true;
        }
    }

    ReplicaScans(Replicas replicas, int node, Recorder recorder) {
        this.replicas = replicas;
        this.node = node;
        this.recorder = recorder;
    }

    /// Scans all partitions in turn until the `crew` stops.
    void run(Crew crew) throws InterruptedException {
        for (int turn = 0; !crew.isStopping(); turn++) {
            var _ = scan(Topics.ALL.get(turn % Topics.ALL.size()));
            Thread.sleep(PAUSE);
        }
    }

    /// The partitions of the final `log` of which the node serves too few records during `wait`.
    List<TopicPartition> incomplete(List<Seen> log, Wait wait) {
        List<TopicPartition> incomplete = new ArrayList<>();
        for (TopicPartition partition : Topics.ALL) {
            long count = log.stream().filter(seen -> seen.partition().equals(partition)).count();
            if (wait.poll(PAUSE, () -> scan(partition) >= count)) {
                wait.reach(List.of(node, partition));
            } else {
                incomplete.add(partition);
            }
        }
        return incomplete;
    }

    /// Records one scan, and returns the number of its records.
    int scan(TopicPartition partition) {
        Harness harness = recorder.harness();
        List<Seen> scan = new ArrayList<>();
        boolean isWhole =
                replicas.scan(
                        node,
                        partition,
                        (value, offset) ->
                                scan.add(
                                        new Seen(
                                                partition,
                                                offset,
                                                WriteId.parse(value),
                                                harness.now())));
        harness.count("scans of replicas with read_committed" + (isWhole ? "" : " that failed"));
        scans++;
        Reader reader = readers.get(partition);
        if (reader == null || !reader.agreesWith(scan)) {
            reader =
                    new Reader(
                            "node %s, from scan %s on,".formatted(node, scans), new ArrayList<>());
            readers.put(partition, reader);
        }
        for (int i = reader.got().size(); i < scan.size(); i++) {
            reader.got().add(scan.get(i));
            recorder.read(reader.name(), scan.get(i));
        }
        return scan.size();
    }
}
