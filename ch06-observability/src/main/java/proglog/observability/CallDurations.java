package proglog.observability;

import io.grpc.Status;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// Records the durations of calls, by method and status. Thread-safe.
///
/// The attributes are cached for each method and status. So a method must be one that is served,
/// never a name that a client chose.
final class CallDurations {

    static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("rpc.system.name");
    static final AttributeKey<String> METHOD = AttributeKey.stringKey("rpc.method");
    private static final AttributeKey<String> STATUS =
            AttributeKey.stringKey("rpc.response.status_code");
    private static final double NANOS_PER_SECOND = 1e9;

    private record Key(String method, Status.Code status) {}

    private final DoubleHistogram durations;
    private final ConcurrentMap<Key, Attributes> attributes = new ConcurrentHashMap<>();

    CallDurations(DoubleHistogram durations) {
        this.durations = durations;
    }

    void record(String method, Status status, long nanos) {
        durations.record(
                nanos / NANOS_PER_SECOND,
                attributes.computeIfAbsent(
                        new Key(method, status.getCode()), CallDurations::attributes));
    }

    private static Attributes attributes(Key key) {
        return Attributes.of(SYSTEM, "grpc", METHOD, key.method(), STATUS, key.status().name());
    }
}
