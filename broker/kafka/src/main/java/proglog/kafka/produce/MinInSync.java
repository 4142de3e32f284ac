package proglog.kafka.produce;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.apache.kafka.common.protocol.Errors;
import proglog.Deadline;
import proglog.topics.MetadataCache;
import proglog.topics.MetadataCache.Broker;
import proglog.topics.partition.Partition;
import proglog.topics.v1.PartitionEntry;

/// A `min.insync.replicas` that asks for all three replicas of `partition`. Raft commits with two,
/// so a batch with `acks=all` waits for the third after its commit. Thread-safe.
record MinInSync(MetadataCache metadata, PartitionEntry partition, Partition replica) {

    private static final int REPLICAS = 3;
    private static final Duration POLL_PERIOD = Duration.ofMillis(1);
    private static final Duration LONGEST_POLL_PERIOD = Duration.ofMillis(50);

    // The nodes need a moment to report the replicas of a new partition.
    private static final Duration FIRST_REPORTS = Duration.ofSeconds(5);

    // The replica of a new partition is in the ISR while the partition is empty, but drops out with
    // the first batch if it has not been in sync yet. So a replica that is up gets this time to
    // copy a batch, like a replica that is in sync.
    private static final Duration MAX_LAG = Duration.ofSeconds(10);

    /// Whether a majority is not enough. As in Kafka, the setting counts as at most the number of
    /// replicas.
    boolean exceedsMajority() {
        return partition.getReplicasCount() >= REPLICAS
                && replica.setting("min.insync.replicas") >= REPLICAS;
    }

    /// Fails with `error` if the ISR is too small.
    void require(Errors error) {
        int inSync = metadata.inSync(partition).size();
        long age = Math.abs(System.currentTimeMillis() - partition.getCreatedMillis());
        if (inSync < REPLICAS && age > FIRST_REPORTS.toMillis()) {
            throw error.exception(
                    "%s replicas of '%s' are in sync, and min.insync.replicas asks for %s; check them with proglog topic describe, or lower that setting"
                            .formatted(inSync, partition.getName(), REPLICAS));
        }
    }

    /// Completes `stored` once enough replicas have synced the committed record at `offset`, or
    /// else with one of Kafka's errors. It does not block.
    void watch(long offset, Deadline deadline, CompletableFuture<Long> stored) {
        var _ =
                stored.completeAsync(
                        () -> await(offset, deadline),
                        Thread.ofVirtual().name("min-insync")::start);
    }

    // Raft announces only what a majority has, so this polls.
    private long await(long offset, Deadline deadline) {
        IntSupplier replicas = replica.replicasWith(offset);
        Deadline lag = Deadline.after(MAX_LAG);
        for (Duration pause = POLL_PERIOD; ; pause = longer(pause)) {
            if (replicas.getAsInt() >= REPLICAS) {
                return offset;
            }
            if (!replica.leads()) {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
            }
            if (lag.hasPassed() || !areAllUp()) {
                require(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
            }
            if (!deadline.pause(pause)) {
                throw Errors.REQUEST_TIMED_OUT.exception(
                        "the batch is committed, but not yet on min.insync.replicas replicas");
            }
        }
    }

    private boolean areAllUp() {
        List<String> up =
                metadata.brokers().stream().filter(Broker::isUp).map(Broker::name).toList();
        return partition.getReplicasList().stream()
                .allMatch(replica -> up.contains(replica.getNode()));
    }

    private static Duration longer(Duration pause) {
        return pause.compareTo(LONGEST_POLL_PERIOD) < 0 ? pause.plus(pause.dividedBy(4)) : pause;
    }
}
