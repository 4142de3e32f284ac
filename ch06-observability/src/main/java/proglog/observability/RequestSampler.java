package proglog.observability;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.List;
import java.util.Set;

/// Samples every request that appends; another sampler decides on the others. Immutable.
final class RequestSampler implements Sampler {

    private static final Set<String> APPENDING =
            Set.of(
                    "log.v1.Log/Produce",
                    "log.v1.Log/ProduceStream",
                    "logs.v1.Logs/Produce",
                    "logs.v1.Logs/ProduceStream",
                    "logs.v1.Logs/AppendIf");

    private final Sampler others;

    private RequestSampler(Sampler others) {
        this.others = others;
    }

    /// The sampler for `config`. If the client has decided already, its decision applies, so that
    /// traces are complete.
    static Sampler of(TelemetryConfig config) {
        Sampler ratio = Sampler.parentBased(Sampler.traceIdRatioBased(config.sampledRatio()));
        return config.traceEveryProduce() ? new RequestSampler(ratio) : ratio;
    }

    @Override
    public SamplingResult shouldSample(
            Context parent,
            String traceId,
            String name,
            SpanKind kind,
            Attributes attributes,
            List<LinkData> links) {
        return kind != SpanKind.INTERNAL && APPENDING.contains(name)
                ? SamplingResult.recordAndSample()
                : others.shouldSample(parent, traceId, name, kind, attributes, links);
    }

    @Override
    public String getDescription() {
        return "every produce, else " + others.getDescription();
    }
}
