package proglog.console;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.observability.Series;

/// Computes throughput and latency of all logs from the difference between two samples of the
/// node's metrics. Thread-safe.
///
/// This costs nothing when a record is appended, and little while no browser is connected.
/// Latencies are interpolated within the buckets of a histogram.
final class PaceMeter {

    private static final long SAMPLE_NANOS = 1_000_000_000;
    private static final int MAX_SAMPLES = 4; // the result covers about the last three seconds
    private static final int PERIOD_PER_COST = 10; // sampling takes a tenth of the time at most

    private final Supplier<MetricSnapshots> metrics;
    private final LongSupplier nanoTime;
    private final Executor sampler;
    private final Deque<Sample> samples = new ArrayDeque<>(); // guarded by this
    private long periodNanos = SAMPLE_NANOS; // guarded by this
    private boolean isSampling; // guarded by this

    /// The counters at one point in time.
    ///
    /// @param buckets number of appends by the upper bound of their latency in seconds
    private record Sample(
            long nanos, Map<Counter, Double> counters, NavigableMap<Double, Long> buckets) {}

    private record Counter(String name, Labels labels) {}

    /// @param sampler takes the samples. With thousands of series, a node that waited for a sample
    ///   would report its status so late that it is shown as gone
    PaceMeter(Supplier<MetricSnapshots> metrics, LongSupplier nanoTime, Executor sampler) {
        this.metrics = metrics;
        this.nanoTime = nanoTime;
        this.sampler = sampler;
    }

    /// Throughput and latency of the last few seconds; zero until there are two samples.
    synchronized NodeStatus.Pace now() {
        long now = nanoTime.getAsLong();
        // After a pause in polling, old samples no longer describe the present.
        samples.removeIf(old -> now - old.nanos() > 2 * MAX_SAMPLES * periodNanos);
        if (!isSampling && (samples.isEmpty() || now - samples.getLast().nanos() >= periodNanos)) {
            isSampling = true;
            sampler.execute(this::takeSample);
        }
        return samples.isEmpty()
                ? NodeStatus.Pace.NONE
                : pace(samples.getFirst(), samples.getLast());
    }

    private void takeSample() {
        try {
            add(sample(nanoTime.getAsLong()));
        } finally {
            synchronized (this) {
                isSampling = false;
            }
        }
    }

    private synchronized void add(Sample sample) {
        long costNanos = nanoTime.getAsLong() - sample.nanos();
        periodNanos = Math.max(SAMPLE_NANOS, PERIOD_PER_COST * costNanos);
        samples.add(sample);
        if (samples.size() > MAX_SAMPLES) {
            samples.remove();
        }
    }

    private Sample sample(long now) {
        Map<Counter, Double> counters = new HashMap<>();
        NavigableMap<Double, Long> buckets = new TreeMap<>();
        for (MetricSnapshot metric : metrics.get()) {
            String name = metric.getMetadata().getPrometheusName();
            if (metric instanceof CounterSnapshot counter) {
                counter.getDataPoints()
                        .forEach(point ->
                                counters.put(
                                        new Counter(name, point.getLabels()), point.getValue()));
            } else if (metric instanceof HistogramSnapshot histogram
                    && is(Series.APPEND_DURATION, name)) {
                fill(buckets, histogram);
            }
        }
        return new Sample(now, counters, buckets);
    }

    // Partitions have `logs` for `log`. Prometheus appends the unit, except for {record}.
    private static boolean is(Series series, String shown) {
        String name = shown.replace("proglog_logs_", "proglog_log_");
        String plain = series.id().replace('.', '_');
        return name.equals(plain)
                || name.equals(plain + "_bytes")
                || name.equals(plain + "_seconds");
    }

    // The counter of a partition goes with its replica, and starts anew when that is reopened.
    private static double increase(Series series, Sample from, Sample to) {
        return to.counters().entrySet().stream()
                .filter(now -> is(series, now.getKey().name()))
                .mapToDouble(now -> {
                    double before = from.counters().getOrDefault(now.getKey(), 0.0);
                    return now.getValue() < before ? now.getValue() : now.getValue() - before;
                })
                .sum();
    }

    private static void fill(NavigableMap<Double, Long> buckets, HistogramSnapshot histogram) {
        for (HistogramSnapshot.HistogramDataPointSnapshot point : histogram.getDataPoints()) {
            for (ClassicHistogramBucket bucket : point.getClassicBuckets()) {
                buckets.merge(bucket.getUpperBound(), bucket.getCount(), Long::sum);
            }
        }
    }

    private static NodeStatus.Pace pace(Sample from, Sample to) {
        double seconds = (to.nanos() - from.nanos()) / 1e9;
        if (seconds <= 0) {
            return NodeStatus.Pace.NONE;
        }
        NavigableMap<Double, Long> took = new TreeMap<>();
        to.buckets()
                .forEach((bound, count) ->
                        took.put(bound, count - from.buckets().getOrDefault(bound, 0L)));
        return new NodeStatus.Pace(
                increase(Series.APPENDED_RECORDS, from, to) / seconds,
                increase(Series.APPENDED, from, to) / seconds,
                increase(Series.READ_RECORDS, from, to) / seconds,
                quantile(took, 0.5),
                quantile(took, 0.99));
    }

    /// Interpolates within a bucket, as if its values were evenly distributed.
    private static double quantile(NavigableMap<Double, Long> buckets, double share) {
        long all = buckets.values().stream().mapToLong(Long::longValue).sum();
        double wanted = all * share;
        double below = 0;
        double lower = 0;
        for (Map.Entry<Double, Long> bucket : buckets.entrySet()) {
            if (bucket.getValue() > 0 && below + bucket.getValue() >= wanted) {
                double within = (wanted - below) / bucket.getValue();
                return bucket.getKey().isInfinite()
                        ? lower
                        : lower + within * (bucket.getKey() - lower);
            }
            below += bucket.getValue();
            lower = bucket.getKey();
        }
        return 0;
    }
}
