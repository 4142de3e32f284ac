package proglog.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import proglog.bench.Callers;
import proglog.bench.ProcessorTime;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Workload;
import proglog.bench.compare.others.ComparedSystem;

/// A load that every system gets. Immutable.
///
/// @param questions the meaning of each number measured in a round
/// @param prepare runs once on each system before the first round
/// @param rounds whether rounds are fast and repeated often, or take seconds
/// @param measure measures one round
record ComparedLoad(
        List<Question> questions, Preparation prepare, Frequency rounds, Measure measure) {

    private static final int SMALL = 100;
    private static final int LARGE = 1_024;
    private static final int ROUNDS_TO_READ = 3;
    private static final int CALLERS = 64;

    /// @param name by which a run is compared with another
    /// @param text for people
    /// @param unit of the number
    /// @param isLessBetter as with times
    record Question(String name, String text, String unit, boolean isLessBetter) {}

    enum Frequency {
        OFTEN,
        SELDOM
    }

    @FunctionalInterface
    interface Preparation {
        void of(ComparedSystem contender, Scale scale) throws IOException, InterruptedException;
    }

    @FunctionalInterface
    interface Measure {
        double[] of(ComparedSystem contender, Scale scale) throws IOException, InterruptedException;
    }

    /// All of them, in the order in which they are run.
    static Map<String, ComparedLoad> all() {
        Map<String, ComparedLoad> all = new LinkedHashMap<>();
        all.put("batches", batches(SMALL, "batches", "100-byte records in batches"));
        all.put("reads", reads());
        all.put("large-batches", batches(LARGE, "large-batches", "1 KiB records in batches"));
        all.put("latency", latency());
        all.put("callers", callers());
        all.put("failover", failover());
        return all;
    }

    /// Measures nothing: a system appends in batches, reads, and appends from one thread and from
    /// many, for `turn` in all. JIT compilers need minutes of work, of each kind that is measured.
    static ComparedLoad warmUp(Duration turn) {
        byte[] value = Workload.noise(SMALL);
        Duration tenth = turn.dividedBy(10);
        return new ComparedLoad(
                List.of(),
                ComparedLoad::nothing,
                Frequency.SELDOM,
                (contender, _) -> {
                    var _ = contender.batchedRate(value, tenth.multipliedBy(3));
                    var _ = contender.readRate(tenth);
                    var _ = Callers.rate(CALLERS, tenth, () -> contender.append(value));
                    var _ = Callers.rate(1, tenth.multipliedBy(5), () -> contender.append(value));
                    return new double[0];
                });
    }

    private static ComparedLoad batches(int bytes, String name, String text) {
        byte[] value = Workload.noise(bytes);
        return new ComparedLoad(
                List.of(
                        new Question(name, text, "records/s", false),
                        new Question(
                                name + "-cpu",
                                "the same: processor time of the three nodes for a record",
                                "µs",
                                true)),
                ComparedLoad::nothing,
                Frequency.OFTEN,
                (contender, scale) -> {
                    Duration before = ProcessorTime.of(contender.processes());
                    long start = System.nanoTime();
                    double rate = contender.batchedRate(value, scale.syncTime());
                    double records = rate * RawFiles.seconds(start);
                    Duration used = ProcessorTime.of(contender.processes()).minus(before);
                    return new double[] {rate, Math.max(1, used.toNanos()) / 1e3 / records};
                });
    }

    private static ComparedLoad reads() {
        return new ComparedLoad(
                List.of(
                        new Question(
                                "reads",
                                "100-byte records read from the first one on",
                                "records/s",
                                false)),
                ComparedLoad::fill,
                Frequency.OFTEN,
                (contender, scale) -> new double[] {contender.readRate(scale.syncTime())});
    }

    // Ensures that there are records to read.
    private static void fill(ComparedSystem contender, Scale scale)
            throws IOException, InterruptedException {
        byte[] value = Workload.noise(SMALL);
        for (int i = 0; i < ROUNDS_TO_READ; i++) {
            var _ = contender.batchedRate(value, scale.syncTime());
        }
    }

    private static void nothing(ComparedSystem contender, Scale scale) {}

    private static ComparedLoad latency() {
        byte[] value = Workload.noise(SMALL);
        return new ComparedLoad(
                List.of(
                        new Question(
                                "latency-p50",
                                "one 100-byte record after the other: p50",
                                "µs",
                                true),
                        new Question("latency-p99", "the same: p99", "µs", true)),
                ComparedLoad::nothing,
                Frequency.OFTEN,
                (contender, scale) -> {
                    double[] micros = new double[scale.syncedAppends()];
                    for (int i = 0; i < micros.length; i++) {
                        long start = System.nanoTime();
                        contender.append(value);
                        micros[i] = (System.nanoTime() - start) / 1e3;
                    }
                    Samples samples = Samples.of(micros);
                    return new double[] {samples.median(), samples.percentile(99)};
                });
    }

    private static ComparedLoad callers() {
        byte[] value = Workload.noise(SMALL);
        return new ComparedLoad(
                List.of(
                        new Question(
                                "callers",
                                "%s threads, each with one 100-byte record after the other"
                                        .formatted(CALLERS),
                                "records/s",
                                false)),
                ComparedLoad::nothing,
                Frequency.OFTEN,
                (contender, scale) ->
                        new double[] {
                            Callers.rate(CALLERS, scale.syncTime(), () -> contender.append(value))
                        });
    }

    private static ComparedLoad failover() {
        byte[] value = Workload.noise(SMALL);
        return new ComparedLoad(
                List.of(
                        new Question(
                                "failover",
                                "kill -9 of the leader to the next acknowledged append",
                                "s",
                                true)),
                ComparedLoad::nothing,
                Frequency.SELDOM,
                (contender, _) -> {
                    long start = System.nanoTime();
                    contender.killLeader();
                    contender.append(value);
                    double seconds = RawFiles.seconds(start);
                    contender.restoreKilled();
                    return new double[] {seconds};
                });
    }
}
