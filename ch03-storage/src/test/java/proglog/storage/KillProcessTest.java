package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills a process many times at random moments: while it opens the log, writes, syncs or begins a
/// segment.
///
/// No record may be lost under any sync policy, because the operating system keeps what the process
/// has written.
class KillProcessTest {

    private static final int THREADS = 4;
    private static final int MOST_ACKNOWLEDGED = 300;
    private static final int STORE_BYTES = 16 * 1024;
    private static final int INDEX_BYTES = 40 * Index.ENTRY_BYTES;

    /// A log whose process is killed many times. Several run at the same time.
    private record Lane(SyncPolicy sync, Path directory, long seed, int kills) {}

    @Test
    void losesNothingAcknowledgedHoweverOftenItIsKilled(@TempDir Path directory) throws Exception {
        killInEachLane(directory, 2);
    }

    private static void killInEachLane(Path directory, int kills) throws InterruptedException {
        long seed = System.nanoTime();
        List<Future<Integer>> lanes = new ArrayList<>();

        try (ExecutorService executor = Executors.newFixedThreadPool(4)) {
            for (SyncPolicy sync :
                    List.of(
                            SyncPolicy.EVERY_APPEND,
                            SyncPolicy.EVERY_APPEND,
                            SyncPolicy.INTERVAL,
                            SyncPolicy.ROLL)) {
                var lane =
                        new Lane(
                                sync,
                                directory.resolve("log" + lanes.size()),
                                seed + lanes.size(),
                                kills);
                lanes.add(executor.submit(() -> killRepeatedly(lane)));
            }
        }

        int acknowledged = 0;
        for (Future<Integer> lane : lanes) {
            acknowledged += result(lane, seed);
        }
        System.out.printf(
                "%s kills, %s acknowledged, seed %s%n", kills * lanes.size(), acknowledged, seed);
        assertThat(acknowledged).isGreaterThan(500);
    }

    private static int result(Future<Integer> lane, long seed) throws InterruptedException {
        try {
            return lane.get();
        } catch (ExecutionException e) {
            throw new AssertionError("with seed " + seed + ": " + e.getCause(), e.getCause());
        }
    }

    private static int killRepeatedly(Lane lane) {
        RandomGenerator random = RandomGeneratorFactory.getDefault().create(lane.seed());
        var promises = new AppendOutcomes();
        for (int round = 0; round < lane.kills(); round++) {
            appendUntilKilled(lane, round, random, promises);
            try (SegmentedLog log = SegmentedLog.open(lane.directory(), config(lane))) {
                promises.requireKept(log);
            }
        }
        return promises.acknowledged();
    }

    private static void appendUntilKilled(
            Lane lane, int round, RandomGenerator random, AppendOutcomes promises) {
        int least = round == 0 ? MOST_ACKNOWLEDGED / 2 : 0; // so later rounds have a log to open
        int enough = least + (random.nextInt(5) == 0 ? 0 : random.nextInt(MOST_ACKNOWLEDGED));
        try (ChildJvm child =
                ChildJvm.startSilent(
                        LoadMain.class,
                        lane.directory(),
                        round,
                        THREADS,
                        lane.sync(),
                        STORE_BYTES,
                        INDEX_BYTES)) {
            child.await("OPENING");
            for (int i = 0; i < enough; i++) {
                promises.note(child.hear());
            }
            child.kill();
            // Read the acknowledgements that it printed before it was killed.
            for (String line = child.hear(); !line.isEmpty(); line = child.hear()) {
                promises.note(line);
            }
        }
    }

    private static SegmentedLogConfig config(Lane lane) {
        return SegmentedLogConfig.defaults()
                .withSync(lane.sync())
                .withSegments(STORE_BYTES, INDEX_BYTES);
    }
}
