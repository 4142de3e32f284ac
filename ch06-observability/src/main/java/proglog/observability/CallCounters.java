package proglog.observability;

import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import proglog.limits.RequestMemory;

/// Counts the calls of a server, and their messages and bytes on the wire, by method. Thread-safe.
///
/// OpenTelemetry reads the sums when it exports them. To record each message there would cost more
/// than an addition here.
final class CallCounters {

    private static final class OfMethod {

        private final String method;
        private final Attributes attributes;
        private final LongAdder active = new LongAdder();
        private final LongAdder received = new LongAdder();
        private final LongAdder sent = new LongAdder();
        private final LongAdder receivedMessages = new LongAdder();
        private final LongAdder sentMessages = new LongAdder();

        private OfMethod(String method) {
            this.method = method;
            this.attributes =
                    Attributes.of(CallDurations.SYSTEM, "grpc", CallDurations.METHOD, method);
        }
    }

    private final CallDurations durations;
    private final ConcurrentMap<String, OfMethod> methods = new ConcurrentHashMap<>();

    /// Of methods that are not served. Clients choose their names, so they get no series each.
    private final OfMethod unknown = new OfMethod("_OTHER");

    private CallCounters(CallDurations durations) {
        this.durations = durations;
    }

    /// Counters that `meter` exports.
    static CallCounters in(Meter meter) {
        CallCounters counters =
                new CallCounters(new CallDurations(Series.RPC_SERVER_DURATION.histogram(meter)));
        Series.RPC_ACTIVE.upDownCounter(meter, shown -> counters.show(of -> of.active, shown));
        Series.RPC_RECEIVED.counter(meter, shown -> counters.show(of -> of.received, shown));
        Series.RPC_SENT.counter(meter, shown -> counters.show(of -> of.sent, shown));
        Series.RPC_RECEIVED_MESSAGES.counter(
                meter, shown -> counters.show(of -> of.receivedMessages, shown));
        Series.RPC_SENT_MESSAGES.counter(
                meter, shown -> counters.show(of -> of.sentMessages, shown));
        RequestMemory memory = RequestMemory.ofProcess();
        Series.REQUEST_MEMORY.upDownCounter(meter, shown -> shown.record(memory.reserved()));
        Series.REQUESTS_REFUSED.counter(meter, shown -> shown.record(memory.refused()));
        return counters;
    }

    private void show(Function<OfMethod, LongAdder> counter, ObservableLongMeasurement shown) {
        methods.values().forEach(of -> shown.record(counter.apply(of).sum(), of.attributes));
    }

    /// A tracer that counts one call.
    ServerStreamTracer newTracer() {
        return new Tracer();
    }

    /// gRPC calls it on several threads.
    private final class Tracer extends ServerStreamTracer {

        private final long begun = System.nanoTime();
        private volatile OfMethod method = unknown; // set before any message; written under this
        private boolean isClosed; // guarded by this

        @Override
        public synchronized void serverCallStarted(ServerCallInfo<?, ?> call) {
            if (!isClosed) { // a client may cancel the call before it has started
                method =
                        methods.computeIfAbsent(
                                call.getMethodDescriptor().getFullMethodName(), OfMethod::new);
                method.active.increment();
            }
        }

        @Override
        public void inboundMessage(int number) {
            method.receivedMessages.increment();
        }

        @Override
        public void inboundWireSize(long bytes) {
            method.received.add(bytes);
        }

        @Override
        public void outboundMessage(int number) {
            method.sentMessages.increment();
        }

        @Override
        public void outboundWireSize(long bytes) {
            method.sent.add(bytes);
        }

        @Override
        public synchronized void streamClosed(Status status) {
            isClosed = true;
            OfMethod ended = method;
            if (ended != unknown) {
                ended.active.decrement();
            }
            durations.record(ended.method, status, System.nanoTime() - begun);
        }
    }
}
