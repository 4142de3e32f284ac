package proglog.bench.partitions;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import proglog.bench.Numbers;
import proglog.bench.RawFiles;
import proglog.bench.compare.events.TransactionalProducers;
import proglog.bench.compare.others.ThreeBrokers;

/// Measures how long a backup makes transactions wait. Turns with a backup alternate with equally
/// long turns without one. For one thread only.
final class BackupWaits {

    private static final int PRODUCERS = 8;
    private static final Duration SLICE = Duration.ofMillis(500);

    private BackupWaits() {}

    /// A Markdown table with a row for each backup. The first backup meets cold code.
    static String measure(ThreeBrokers brokers, Plan plan, Consumer<String> progress)
            throws IOException, InterruptedException {
        progress.accept("creating %s partitions".formatted(plan.partitions()));
        try (Topics topics = Topics.connect(brokers, plan.patience())) {
            topics.create(plan.topics());
            topics.awaitInSync(plan.topics().keySet());
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                "| backup of %s partitions, %s of them busy | its time, s | longest transaction, ms | the same without a backup |"
                        .formatted(plan.partitions(), plan.busy()));
        lines.add("|---|---:|---:|---:|");
        Map<String, String> client = brokers.clientSettings();
        try (var producers =
                new TransactionalProducers(client, PRODUCERS, Plan.BUSY_TOPIC, plan.busy())) {
            progress.accept("warming up");
            var _ = producers.rate(plan.warmUp());
            for (int number = 1; number <= plan.creations(); number++) {
                lines.add("| %s | %s |".formatted(number, turns(brokers, producers)));
                progress.accept(lines.getLast());
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private static String turns(ThreeBrokers brokers, TransactionalProducers producers)
            throws IOException, InterruptedException {
        var _ = producers.takeLongest();
        FutureTask<Double> backup =
                new FutureTask<>(() -> {
                    long start = System.nanoTime();
                    brokers.backUp(OutputStream.nullOutputStream());
                    return RawFiles.seconds(start);
                });
        Thread.ofPlatform().daemon().start(backup);
        int slices = 0;
        for (; !backup.isDone(); slices++) {
            var _ = producers.rate(SLICE);
        }
        Duration with = producers.takeLongest();
        var _ = producers.rate(SLICE.multipliedBy(slices));
        try {
            return "%s | %s | %s"
                    .formatted(
                            Numbers.show(Numbers.round(backup.get())),
                            with.toMillis(),
                            producers.takeLongest().toMillis());
        } catch (ExecutionException failure) {
            throw new IOException("a backup failed: " + failure.getCause(), failure);
        }
    }
}
