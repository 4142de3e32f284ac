package proglog.kafka;

import io.opentelemetry.api.OpenTelemetry;
import proglog.kafka.groups.Coordinator;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.ServedVersions;

/// All handlers of a [LoneBroker], without a port.
public final class LoneApis {

    private LoneApis() {}

    /// New handlers, which remember no earlier request. Several connections may share them.
    public static RequestHandler of(LoneBroker broker, Coordinator coordinator) {
        return new Apis(
                        broker.topics(),
                        LoneBroker.ARRIVAL.own(),
                        _ -> ServedVersions.WITHOUT_SASL,
                        coordinator,
                        new MemoryPool(1 << 20),
                        0,
                        "test",
                        OpenTelemetry.noop().getMeter("test"))
                .after(LoneBroker.ARRIVAL);
    }
}
