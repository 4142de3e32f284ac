package proglog.bench.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;
import proglog.Bytes;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.RawFiles;
import proglog.bench.Rounds;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.storage.PortableFiles;
import proglog.storage.SegmentedLog;
import proglog.storage.SyncPolicy;

/// Many threads append one record each, synced, against one thread that writes and syncs as many
/// bytes at once as a group had. For one thread only.
final class GroupCommitThroughput implements Measurement {

    private static final int THREADS = 64;

    private final String kind;
    private final Thread.Builder builder;
    private final List<CommitGroups> seen = new ArrayList<>();

    private GroupCommitThroughput(String kind, Thread.Builder builder) {
        this.kind = kind;
        this.builder = builder;
    }

    static GroupCommitThroughput platform() {
        return new GroupCommitThroughput("platform", Thread.ofPlatform());
    }

    static GroupCommitThroughput virtual() {
        return new GroupCommitThroughput("virtual", Thread.ofVirtual());
    }

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Rounds rounds =
                Rounds.afterOneRound(scale, () -> ours(scratch, scale), () -> raw(scratch, scale));
        seen.removeFirst(); // the warm-up
        Map<String, Double> details = new LinkedHashMap<>();
        details.put("recordsPerSecond", rounds.median(Rounds.OURS));
        details.put("rawRecordsPerSecond", rounds.median(Rounds.RAW));
        details.put("recordsPerSync", Samples.median(seen, CommitGroups::recordsPerGroup));
        details.put("bytesPerSync", Samples.median(seen, CommitGroups::bytesPerGroup));
        return List.of(
                Figure.of(
                        "group-commit-" + kind,
                        "64 %s threads, each appending one synced 100-byte record: over raw writes and syncs of as many bytes at once"
                                .formatted(kind),
                        "ratio",
                        rounds.ratios(Rounds.OURS, Rounds.RAW),
                        details));
    }

    private double ours(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Path directory = scratch.next();
        try (SegmentedLog log = Workload.open(directory, scale, SyncPolicy.EVERY_APPEND)) {
            LongAdder records = new LongAdder();
            CountDownLatch go = new CountDownLatch(1);
            long[] start = new long[1];
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                threads.add(
                        builder.start(() -> {
                            await(go);
                            records.add(appendFor(log, start[0], scale.syncTime().toNanos()));
                        }));
            }
            start[0] = System.nanoTime();
            go.countDown();
            for (Thread thread : threads) {
                thread.join();
            }
            double rate = records.sum() / RawFiles.seconds(start[0]);
            seen.add(CommitGroups.of(RawFiles.stores(directory)));
            return rate;
        } finally {
            PortableFiles.deleteTree(directory);
        }
    }

    private static long appendFor(SegmentedLog log, long start, long nanos) {
        Bytes value = Bytes.wrap(Workload.noise(Workload.RECORD_BYTES));
        long count = 0;
        while (System.nanoTime() - start < nanos) {
            log.append(value);
            count++;
        }
        return count;
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("a measurement is never interrupted", e);
        }
    }

    private double raw(Scratch scratch, Scale scale) throws IOException {
        CommitGroups latest = seen.getLast();
        Path directory = scratch.next();
        try {
            return latest.recordsPerGroup()
                    * RawFiles.writeAndForce(
                            directory, (int) latest.bytesPerGroup(), scale.syncTime());
        } finally {
            PortableFiles.deleteTree(directory);
        }
    }
}
