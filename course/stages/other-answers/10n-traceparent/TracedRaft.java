package mylog.node;

import java.io.ByteArrayOutputStream;
import proglog.Bytes;
import java.util.concurrent.CompletableFuture;
import proglog.consensus.Consensus;
import io.opentelemetry.context.Context;
import proglog.course.ForwardingRaft;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import proglog.course.NodeConfig;
import io.opentelemetry.api.OpenTelemetry;
import java.io.OutputStream;
import java.util.regex.Pattern;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import proglog.consensus.StateMachine;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;

/// Carries a `traceparent` in a first line, which has no fixed length, and returns a future that
/// depends on Raft's.
public final class TracedRaft extends ForwardingRaft<Long> {

private static final Pattern LINE = Pattern.compile("traceparent=(?:00-(\\w+)-(\\w+)-\\w+)?\n");

private final OpenTelemetry telemetry;

private TracedRaft(Consensus<Long> raft, OpenTelemetry telemetry) { super(raft); this.telemetry = telemetry; }

public static NodeConfig.Engine around(NodeConfig.Engine engine, OpenTelemetry telemetry) {
return (config, inner) -> new TracedRaft(engine.start(config, new Machine(inner, telemetry.getTracer("apply"))), telemetry);
}

@Override
public CompletableFuture<Long> propose(long term, Bytes command) {
Span span = telemetry.getTracer("propose").spanBuilder("replicate").startSpan();
var line = new StringBuilder("traceparent=");
if (span.isRecording()) {
telemetry.getPropagators().getTextMapPropagator().inject(Context.root().with(span), line, (_, name, value) -> line.append(name.equals("traceparent") ? value : ""));
}
var bytes = new ByteArrayOutputStream();
bytes.writeBytes(Bytes.utf8(line + "\n").toByteArray());
bytes.writeBytes(command.toByteArray());
return super.propose(term, Bytes.wrap(bytes.toByteArray())).whenComplete((_, failure) -> span.setStatus(failure == null ? StatusCode.OK : StatusCode.ERROR).end());
}

private record Machine(StateMachine<Long> inner, Tracer tracer) implements StateMachine<Long> {

@Override
public Long apply(long index, Bytes stored) {
Matcher line = LINE.matcher(stored.slice(0, Math.min(80, stored.length())).toUtf8());
int from = line.lookingAt() ? line.end() : 0;
Span span = Span.getInvalid();
if (from > 0 && line.group(1) != null) {
var parent = SpanContext.createFromRemoteParent(line.group(1), line.group(2), TraceFlags.getSampled(), TraceState.getDefault());
span = tracer.spanBuilder("apply").setParent(Context.root().with(Span.wrap(parent))).startSpan();
}
StatusCode status = StatusCode.ERROR;
try (var _ = span.makeCurrent()) {
Long result = inner.apply(index, stored.slice(from, stored.length() - from));
status = StatusCode.OK;
return result;
} finally {
span.setStatus(status).end();
}
}

@Override
public void snapshot(OutputStream target) throws IOException { inner.snapshot(target); }

@Override
public void restore(InputStream source) throws IOException { inner.restore(source); }
}
}
