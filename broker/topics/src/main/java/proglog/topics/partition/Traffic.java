package proglog.topics.partition;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import proglog.Bytes;
import proglog.observability.LogFailures;
import proglog.observability.LogMeter;
import proglog.observability.Series;

/// What clients have appended to one open replica and read from it. Thread-safe.
///
/// The counts are kept here and not in OpenTelemetry's counters, which would keep the series of a
/// deleted partition. The histogram has many series, so all partitions share one.
public final class Traffic implements LogMeter {

    public static final double NANOS_PER_SECOND = 1e9;

    private final DoubleHistogram appendDuration;
    private final LongAdder appendedRecords = new LongAdder();
    private final LongAdder appendedBytes = new LongAdder();
    private final LongAdder readRecords = new LongAdder();
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder cursors = new LongAdder();
    private final Map<Attributes, LongAdder> failures = new ConcurrentHashMap<>();

    Traffic(Meter meter) {
        appendDuration = Series.APPEND_DURATION.histogram(meter, name(Series.APPEND_DURATION));
    }

    /// The name that a series of the default log has for partitions.
    public static String name(Series series) {
        return series.id().replace("proglog.log.", "proglog.logs.");
    }

    @Override
    public void appended(List<Bytes> values, long nanos) {
        long bytes = 0;
        for (Bytes value : values) {
            bytes += value.length();
        }
        appendDuration.record(nanos / NANOS_PER_SECOND);
        appendedRecords.add(
                KafkaHeader.in(values.getFirst()).map(KafkaHeader::count).orElse(values.size()));
        appendedBytes.add(bytes);
    }

    @Override
    public void read(long records, long bytes) {
        readRecords.add(records);
        readBytes.add(bytes);
    }

    @Override
    public void failed(String operation, RuntimeException failure) {
        failures.computeIfAbsent(LogFailures.labels(operation, failure), _ -> new LongAdder())
                .increment();
    }

    @Override
    public void cursorOpened() {
        cursors.increment();
    }

    @Override
    public void cursorClosed() {
        cursors.decrement();
    }

    /// How many records clients have appended and read.
    public long records() {
        return appendedRecords.sum() + readRecords.sum();
    }

    /// The series that show the traffic of all replicas.
    public record Shown(
            ObservableLongMeasurement appendedRecords,
            ObservableLongMeasurement appendedBytes,
            ObservableLongMeasurement readRecords,
            ObservableLongMeasurement readBytes,
            ObservableLongMeasurement failures,
            ObservableLongMeasurement cursors) {

        public static Shown in(Meter meter) {
            return new Shown(
                    counter(meter, Series.APPENDED_RECORDS, "Records appended"),
                    counter(meter, Series.APPENDED, "Bytes of keys, headers and values appended"),
                    counter(meter, Series.READ_RECORDS, "Records read"),
                    counter(meter, Series.READ, "Bytes of keys, headers and values read"),
                    counter(meter, Series.FAILURES, "Failed operations of the log"),
                    meter.upDownCounterBuilder(name(Series.CURSORS))
                            .setUnit(Series.CURSORS.unit())
                            .setDescription(Series.CURSORS.description())
                            .buildObserver());
        }

        private static ObservableLongMeasurement counter(
                Meter meter, Series like, String description) {
            return meter.counterBuilder(name(like))
                    .setUnit(like.unit())
                    .setDescription(description)
                    .buildObserver();
        }

        /// Records `traffic` with the labels of its `partition`. A counter that has counted stays,
        /// because a gap would falsify its rate.
        public void record(Traffic traffic, Attributes partition, boolean showsZero) {
            BiConsumer<ObservableLongMeasurement, LongAdder> show =
                    (series, count) -> {
                        if (showsZero || count.sum() != 0) {
                            series.record(count.sum(), partition);
                        }
                    };
            show.accept(appendedRecords, traffic.appendedRecords);
            show.accept(appendedBytes, traffic.appendedBytes);
            show.accept(readRecords, traffic.readRecords);
            show.accept(readBytes, traffic.readBytes);
            show.accept(cursors, traffic.cursors);
            traffic.failures.forEach((kind, count) ->
                    failures.record(count.sum(), partition.toBuilder().putAll(kind).build()));
        }
    }
}
