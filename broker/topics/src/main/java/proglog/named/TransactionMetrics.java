package proglog.named;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import proglog.named.v1.LogState;

/// The metrics of the open transactions in this node's replicas, measured when they are read.
/// Thread-safe.
record TransactionMetrics(
        Routes routes, ObservableLongMeasurement lag, ObservableDoubleMeasurement age) {

    private static final AttributeKey<String> PARTITION = AttributeKey.stringKey("proglog.log");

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
                                .buildObserver());
        return meter.batchCallback(all::measure, all.lag, all.age);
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

    private void measure(LogState partition, PartitionTransactions transactions) {
        Attributes name = Attributes.of(PARTITION, partition.getName());
        long now = System.currentTimeMillis();
        long oldest =
                transactions.open().stream()
                        .mapToLong(open -> open.getBegin().getMillis())
                        .reduce(now, Math::min);
        lag.record(transactions.unstable(), name);
        age.record((now - oldest) / 1000.0, name);
    }
}
