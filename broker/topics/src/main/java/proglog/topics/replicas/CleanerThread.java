package proglog.topics.replicas;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleCounter;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.background.BackgroundFailures;
import proglog.storage.SegmentInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.DiskSpace;
import proglog.topics.v1.PartitionEntry;

/// The thread that takes the steps of all `Cleaner`s of a node in turn, so that compaction needs
/// the memory of one.
///
/// While clients append, it uses at most a twelfth of the node's CPUs, unless it falls behind. It
/// gives up a cleaning that would take the disk space that appends need.
public final class CleanerThread {

    private static final Logger logger = LoggerFactory.getLogger(CleanerThread.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
    private static final long SLICE_NANOS = Duration.ofMillis(10).toNanos();
    private static final int CPU_SHARE = 12;
    private static final long TOLERATED_BYTES = 1L << 30;

    // Fewer records in a slice leave the CPUs idle.
    private static final int BUSY_RECORDS = 10;

    private final Routes routes;
    private final LongCounter cleanings;
    private final DoubleCounter seconds;
    private final Map<Replica, Deadline> retries = new WeakHashMap<>();
    private long
            behindBytes; // at this size of the partition, the cleaning is too slow; 0 until it is
    // known
    private long sliceNanos; // when the slice began
    private long appended; // the sum of all replicas' ends at that time

    public CleanerThread(Routes routes, Meter meter) {
        this.routes = routes;
        this.cleanings =
                meter.counterBuilder("proglog.logs.cleanings")
                        .setUnit("{cleaning}")
                        .setDescription("Cleanings of compacted partitions, by result")
                        .build();
        this.seconds =
                meter.counterBuilder("proglog.logs.cleaning")
                        .ofDoubles()
                        .setUnit("s")
                        .setDescription("Time that successful cleanings have taken")
                        .build();
        seconds.add(0);
        count("done", 0);
        count("failed", 0);
    }

    private void count(String result, int number) {
        cleanings.add(number, Attributes.of(AttributeKey.stringKey("proglog.result"), result));
    }

    /// The work of the thread.
    public void run() throws InterruptedException {
        while (true) {
            Thread.sleep(PERIOD);
            retries.values().removeIf(Deadline::hasPassed);
            for (Replica replica : routes.reconciler().awake()) {
                if (!retries.containsKey(replica) && !Thread.currentThread().isInterrupted()) {
                    step(replica);
                }
            }
        }
    }

    private void step(Replica replica) {
        long began = System.nanoTime();
        sliceNanos = began;
        behindBytes = 0;
        try {
            if (replica.cleaner().step(() -> pace(replica))) {
                seconds.add((System.nanoTime() - began) / 1e9);
                count("done", 1);
            }
        } catch (IOException
                | RuntimeException
                | InternalError failure) { // the last: of a mapped file
            if (!Thread.currentThread().isInterrupted()) {
                failed(replica, failure, Duration.ofNanos(System.nanoTime() - began));
            }
        }
    }

    // A cleaning that cannot succeed takes a small part of the thread's time.
    private void failed(Replica replica, Throwable failure, Duration took) {
        Duration pause = AFTER_FAILURE.plus(took.multipliedBy(CleanupPolicy.SLACK));
        PartitionEntry partition = replica.state();
        count("failed", 1);
        retries.put(replica, Deadline.after(pause));
        logger.warn(
                "partition '{}' cannot be compacted, trying again in {} s: {}",
                partition.getName(),
                pause.toSeconds(),
                failure.toString());
        if (!ReplicaFiles.isFault(failure)) {
            BackgroundFailures.report("logs-cleaner", failure);
        }
        if (failure instanceof CorruptLogException corruption
                && routes.node().reports().replicas(partition).inSync().size()
                        >= Assignments.REPLICATION_FACTOR) {
            replica.fail(corruption); // the other replicas replace its files
        }
    }

    private void pace(Replica replica) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        if (lacksRoom(replica)) {
            throw new LogUnavailableException(
                    "the disk has no room for the live records: delete a topic, or enlarge the"
                            + " volume");
        }
        if (System.nanoTime() - sliceNanos >= SLICE_NANOS) {
            long before = appended;
            appended = routes.reconciler().awake().stream().mapToLong(Replica::end).sum();
            if (appended - before >= BUSY_RECORDS && !isBehind(replica)) {
                LockSupport.parkNanos(
                        SLICE_NANOS * CPU_SHARE / Runtime.getRuntime().availableProcessors()
                                - SLICE_NANOS);
            }
            sliceNanos = System.nanoTime();
        }
    }

    // A small result fits into the disk's margin, and may be what frees a full disk. A large one
    // leaves room for appends.
    private boolean lacksRoom(Replica replica) {
        long room = routes.node().disk().room();
        long written = room < DiskSpace.PLENTY_BYTES / 4 ? replica.cleaner().scratchBytes() : 0;
        return written > DiskSpace.LEAST_BYTES && room < DiskSpace.LEAST_BYTES + written / 4;
    }

    // Otherwise each cleaning could find more dirty records than the one before.
    private boolean isBehind(Replica replica) {
        long bytes = replica.log().segments().stream().mapToLong(SegmentInfo::bytes).sum();
        if (behindBytes == 0) {
            behindBytes = bytes + Math.max(TOLERATED_BYTES, bytes / 2);
        }
        return bytes > behindBytes;
    }
}
