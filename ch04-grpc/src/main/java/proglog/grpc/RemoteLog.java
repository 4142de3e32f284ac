package proglog.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceResponse;

/// A [CommitLog] on a server, called over a channel. Thread-safe.
///
/// This class keeps the contract of the server's log as far as a network can: an append whose
/// response is lost fails with [proglog.OutcomeUnknownException]. The class never retries, and
/// never closes the channel.
///
/// A cursor's values share the memory of the response they came in. Copy a value that is kept for
/// long, or the whole response stays in memory.
public final class RemoteLog implements CommitLog {

    private final OpenCalls calls = new OpenCalls();
    private final Channel channel;

    /// The log of the server that `channel` leads to.
    public RemoteLog(Channel channel) {
        this.channel = ClientInterceptors.intercept(channel, calls);
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        requireOpen();
        requireTime(deadline);
        CallProgressTracer progress = new CallProgressTracer();
        try {
            ProduceResponse answer =
                    ClientCalls.blockingUnaryCall(
                            channel,
                            LogGrpc.getProduceMethod(),
                            options(deadline).withStreamTracerFactory(progress),
                            Wire.request(batch));
            return Wire.offsets(answer, batch.size());
        } catch (StatusRuntimeException failure) {
            throw Failures.ofAppend(failure, progress);
        }
    }

    private static void requireTime(Deadline deadline) {
        if (deadline.hasPassed()) {
            throw new LogUnavailableException("the deadline passed before the append began");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new LogUnavailableException("interrupted before the append began");
        }
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        return Wire.record(
                call(LogGrpc.getConsumeMethod(), Wire.request(offset, consistency), deadline)
                        .getRecord());
    }

    @Override
    public OffsetRange offsets() {
        return range(offsets(GetOffsetsRequest.getDefaultInstance()));
    }

    @Override
    public long offsetAt(Instant time) {
        return offsetAt(time, 0);
    }

    /// The same in a log that reaches `next`. Fails if the server is too far behind to know.
    public long offsetAt(Instant time, long next) {
        var request = GetOffsetsRequest.newBuilder().setTimeUnixNanos(Wire.unixNanos(time));
        GetOffsetsResponse found = offsets(request.build());
        if (found.getAtTime() >= found.getNext() && found.getNext() < next) {
            throw new LogUnavailableException("the server is behind, at offset " + found.getNext());
        }
        return found.getAtTime();
    }

    @Override
    public LogCursor follow(long offset) {
        OffsetRange range = offsets();
        if (offset < range.first()) {
            throw new OffsetOutOfRangeException(offset, range);
        }
        return stream(offset);
    }

    /// Follows without checking `offset` first: if its record was deleted, the cursor fails.
    public LogCursor stream(long offset) {
        return RemoteCursor.start(channel, offset);
    }

    /// Cancels the open calls. The channel stays open.
    @Override
    public void close() {
        calls.close();
    }

    private GetOffsetsResponse offsets(GetOffsetsRequest request) {
        return call(LogGrpc.getGetOffsetsMethod(), request, Deadline.never());
    }

    private static OffsetRange range(GetOffsetsResponse found) {
        return new OffsetRange(found.getFirst(), found.getNext());
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Deadline deadline) {
        requireOpen();
        try {
            return ClientCalls.blockingUnaryCall(channel, method, options(deadline), request);
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }

    private static CallOptions options(Deadline deadline) {
        long nanos = deadline.remainingNanos();
        return nanos == Long.MAX_VALUE
                ? CallOptions.DEFAULT
                : CallOptions.DEFAULT.withDeadlineAfter(nanos, TimeUnit.NANOSECONDS);
    }

    private void requireOpen() {
        if (calls.isClosed()) {
            throw LogUnavailableException.closed();
        }
    }
}
