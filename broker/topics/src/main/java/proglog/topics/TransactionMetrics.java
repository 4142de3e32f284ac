package proglog.topics;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.Comparator;
import java.util.Optional;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.v1.Marker;
import proglog.topics.v1.OpenTransaction;
import proglog.topics.v1.PartitionEntry;

/// The metrics of the open transactions in this node's replicas, measured when they are read.
/// Thread-safe.
record TransactionMetrics(
        Routes routes,
        ObservableLongMeasurement lag,
        ObservableDoubleMeasurement age,
        ObservableLongMeasurement holder) {

    private static final AttributeKey<String> PARTITION = AttributeKey.stringKey("proglog.log");
    private static final AttributeKey<Long> PRODUCER = AttributeKey.longKey("proglog.producer");
    private static final long OLD_MILLIS = 10_000; // so that short transactions begin no series

    /// Adds the metrics to `meter`, until the result is closed.
    static BatchCallback show(Meter meter, Routes routes) {
        var all =
                new TransactionMetrics(
                        routes,
                        meter.gaugeBuilder("proglog.logs.stable.lag")
                                .ofLongs()
                                .setUnit("{offset}")
                                .setDescription("How far the last stable offset is behind the end")
                                .buildObserver(),
                        meter.gaugeBuilder("proglog.logs.transaction.age")
                                .setUnit("s")
                                .setDescription("Age of the oldest open transaction, or 0")
                                .buildObserver(),
                        meter.gaugeBuilder("proglog.logs.transaction.holder")
                                .ofLongs()
                                .setUnit("{transaction}")
                                .setDescription("1 for the producer of an old open transaction")
                                .buildObserver());
        return meter.batchCallback(all::measure, all.lag, all.age, all.holder);
    }

    private void measure() {
        boolean showsAll = !PartitionMetrics.areMany(routes);
        for (Replica replica : routes.reconciler().replicas()) {
            PartitionTransactions transactions = replica.partition().transactions();
            if (showsAll || !transactions.open().isEmpty()) {
                measure(replica.state(), transactions);
            }
        }
    }

    private void measure(PartitionEntry partition, PartitionTransactions transactions) {
        Attributes name = Attributes.of(PARTITION, partition.getName());
        Optional<Marker> oldest =
                transactions.open().stream()
                        .map(OpenTransaction::getBegin)
                        .min(Comparator.comparingLong(Marker::getMillis));
        long millis =
                oldest.map(begin -> System.currentTimeMillis() - begin.getMillis()).orElse(0L);
        lag.record(transactions.unstable(), name);
        age.record(Math.max(0, millis) / 1000.0, name);
        if (millis >= OLD_MILLIS) {
            holder.record(
                    1,
                    name.toBuilder()
                            .put(PRODUCER, oldest.orElseThrow().getProducer().getId())
                            .build());
        }
    }
}
