package proglog.course.node;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;
import proglog.course.ListLog;
import proglog.course.NodeConfig;

/// The reader's `TracedRaft` between a [FakeRaft] and a machine that notes what it gets, with
/// telemetry of its own. For many threads.
final class TracedNode implements StateMachine<Long> {

    /// @param current the span that was current in the machine
    record Applied(long index, Bytes command, SpanContext current) {}

    final List<Applied> applied = new CopyOnWriteArrayList<>();
    final Consensus<Long> raft;
    volatile Bytes state = Bytes.EMPTY;
    volatile boolean isBroken; // so that the machine throws
    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private @Nullable FakeRaft fake;
    private @Nullable StateMachine<Long> outer;

    TracedNode(
            FakeCluster cluster,
            String name,
            BiFunction<NodeConfig.Engine, OpenTelemetry, NodeConfig.Engine> around)
            throws IOException {
        var self = new ClusterNode(name, name + ":8402", name + ":8400");
        cluster.addVoter(self);
        var tracers =
                SdkTracerProvider.builder()
                        .setSampler(Sampler.parentBased(Sampler.alwaysOff()))
                        .addSpanProcessor(SimpleSpanProcessor.create(spans));
        var telemetry =
                OpenTelemetrySdk.builder()
                        .setTracerProvider(tracers.build())
                        .setPropagators(
                                ContextPropagators.create(W3CTraceContextPropagator.getInstance()));
        NodeConfig.Engine engine =
                (_, machine) -> {
                    outer = machine;
                    fake = cluster.start(self, machine);
                    return fake();
                };
        raft =
                around.apply(engine, telemetry.build())
                        .start(ConsensusConfig.of(self, Path.of(name)), this);
    }

    FakeRaft fake() {
        return Objects.requireNonNull(fake, "the given engine was not started");
    }

    /// The machine that the reader has handed to Raft.
    StateMachine<Long> outer() {
        return Objects.requireNonNull(outer, "the given engine was not started");
    }

    /// The spans of that name that have ended.
    List<SpanData> spans(String name) {
        return spans.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    }

    @Override
    public Long apply(long index, Bytes command) {
        if (isBroken) {
            throw new IllegalStateException("the disk is full");
        }
        applied.add(new Applied(index, command, Span.current().getSpanContext()));
        return ListLog.FAR + applied.size();
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        target.write(state.toByteArray());
    }

    @Override
    public void restore(InputStream source) throws IOException {
        state = Bytes.wrap(source.readAllBytes());
    }
}
