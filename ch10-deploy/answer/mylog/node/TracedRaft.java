package mylog.node;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.ForwardingRaft;
import proglog.course.NodeConfig;

/// A Raft whose commands carry the trace of their proposer to every node. Thread-safe.
///
/// ```text
/// "traced:v1:"   trace id, 32 digits   span id, 16 digits   flags, 2 digits   the command
/// ```
public final class TracedRaft extends ForwardingRaft<Long> {

    private static final String MARK = "traced:v1:";
    private static final int IDS_BYTES = 32 + 16 + 2;
    private static final int HEADER_BYTES = MARK.length() + IDS_BYTES;

    private final Tracer tracer;

    private TracedRaft(Consensus<Long> raft, Tracer tracer) {
        super(raft);
        this.tracer = tracer;
    }

    /// Wraps `engine` with tracing. The returned engine wraps the state machine in one that traces
    /// `apply`, starts `engine` with it, and wraps the resulting Raft in a `TracedRaft`.
    public static NodeConfig.Engine around(NodeConfig.Engine engine, OpenTelemetry telemetry) {
        Tracer tracer = telemetry.getTracer("mylog");
        return (config, machine) ->
                new TracedRaft(engine.start(config, new Machine(machine, tracer)), tracer);
    }

    @Override
    public CompletableFuture<Long> propose(long term, Bytes command) {
        Span span = tracer.spanBuilder("replicate").startSpan();
        Bytes wrapped = wrap(span.getSpanContext(), command);
        CompletableFuture<Long> result = super.propose(term, wrapped);
        var _ = result.whenComplete((_, failure) -> end(span, failure));
        return result;
    }

    private static void end(Span span, @Nullable Throwable failure) {
        if (failure != null) {
            span.setStatus(StatusCode.ERROR, failure.toString());
        }
        span.end();
    }

    // Every command gets a header, so one that itself begins with the mark stays whole.
    private static Bytes wrap(SpanContext span, Bytes command) {
        String ids = span.getTraceId() + span.getSpanId() + span.getTraceFlags().asHex();
        byte[] wrapped = new byte[HEADER_BYTES + command.length()];
        Bytes.utf8(MARK + ids).copyTo(wrapped, 0);
        command.copyTo(wrapped, HEADER_BYTES);
        return Bytes.wrap(wrapped);
    }

    private static boolean isWrapped(Bytes stored) {
        return stored.slice(0, Math.min(stored.length(), MARK.length())).equals(Bytes.utf8(MARK));
    }

    private static Context proposer(Bytes stored) {
        String ids = stored.slice(MARK.length(), IDS_BYTES).toUtf8();
        SpanContext span =
                SpanContext.createFromRemoteParent(
                        ids.substring(0, 32),
                        ids.substring(32, 48),
                        TraceFlags.fromHex(ids, 48),
                        TraceState.getDefault());
        return Context.root().with(Span.wrap(span));
    }

    private record Machine(StateMachine<Long> inner, Tracer tracer) implements StateMachine<Long> {

        @Override
        public Long apply(long index, Bytes stored) {
            if (!isWrapped(stored)) {
                return inner.apply(index, stored); // it is older than this class
            }
            Bytes command = stored.slice(HEADER_BYTES, stored.length() - HEADER_BYTES);
            Span span = tracer.spanBuilder("apply").setParent(proposer(stored)).startSpan();
            try (Scope _ = span.makeCurrent()) {
                return inner.apply(index, command);
            } catch (RuntimeException failure) {
                span.setStatus(StatusCode.ERROR);
                throw failure;
            } finally {
                span.end();
            }
        }

        @Override
        public void snapshot(OutputStream target) throws IOException {
            inner.snapshot(target);
        }

        @Override
        public void restore(InputStream source) throws IOException {
            inner.restore(source);
        }
    }
}
