/// Metrics, traces, logs and health of a log and its server. Start with [MeteredLog] and
/// [Telemetry].
///
/// ## Design
///
/// Neither the log nor the service knows that it is observed. [MeteredLog] decorates any log, and
/// [StorageMetrics] listens for what a decorator cannot see: syncs and segments. [RequestMetrics],
/// [RequestTracing] and [RequestLogging] run before access control, so they see denied calls, too.
/// Logging runs inside tracing, so that each line has its trace's id.
///
/// The current span is kept in gRPC's `Context`, not in a `ThreadLocal` of its own. One thread
/// receives a stream's records and another thread appends them, and gRPC's context propagates
/// between the two.
///
/// An observer must never stop the log. Spans wait in a bounded queue, and each check of [Health]
/// has a timeout and at most one thread. [AdminServer] serves metrics, traces and health on a
/// second port.
///
/// ## The classes
///
/// Read those above first. [ObservedServer] connects them, and the others are for:
///
/// - **Metrics.** [Series] lists all of them, and [LogMetrics] and [CallCounters] record some.
/// - **Traces.** [LogSpans] makes the spans of a log, [RequestSampler] chooses the calls, and
///   [Otlp] exports spans and metrics.
/// - **Health.** [CheckRunner] runs one [HealthCheck], and [HealthWatch] runs all periodically.
/// - **The admin port.** [Routes] leads to [MetricsPage], [HealthPage] and [TracesPage].
///
/// ## What it leaves out
///
/// - **Labels for subjects, offsets and addresses.** Any client could create series without bound.
///   A question about one client needs the server log.
/// - **Spans for cursors.** The trace of a stream that never ends would never be complete, so a
///   trace does not show a consumer's reads.
/// - **Reliable export.** Spans are dropped while the queue is full, so traces may have gaps.
/// - **Sampling by outcome.** The sampler decides when a call begins, so it misses most slow calls
///   unless it samples every call.
/// - **Access control on the admin port.** Chapter 10 adds it; until then, keep that port local.
@NullMarked
package proglog.observability;

import org.jspecify.annotations.NullMarked;
