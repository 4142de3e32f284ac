package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import proglog.Deadline;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.GetPositionRequest;
import proglog.cluster.v1.GetPositionResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;
import proglog.grpc.Failures;

/// A client for the positions of consumers, which the cluster keeps. Thread-safe.
final class PositionsClient {

    private final Channel channel;
    private final Attempts attempts;

    PositionsClient(Channel channel, Attempts attempts) {
        this.channel = channel;
        this.attempts = attempts;
    }

    /// Saves `offset` as the position of the consumer `name`. Retries the call after a failure.
    ///
    /// @param previous when the record before `offset` was appended, if the consumer knows that
    void save(String name, long offset, Optional<Instant> previous) {
        var request = SavePositionRequest.newBuilder().setName(name).setOffset(offset);
        previous.ifPresent(time ->
                request.setPreviousTimeNanos(ChronoUnit.NANOS.between(Instant.EPOCH, time)));
        SavePositionResponse answer =
                attempts.make(
                        Deadline.never(),
                        until -> call(ClusterGrpc.getSavePositionMethod(), request.build(), until));
        if (answer.getIsStale()) {
            throw ConsumerStreams.replaced(offset - 1, "is lost, so its position is not saved");
        }
    }

    /// The offset that the consumer `name` committed last.
    OptionalLong find(String name) {
        var request = GetPositionRequest.newBuilder().setName(name).build();
        GetPositionResponse found =
                attempts.make(
                        Deadline.never(),
                        until -> call(ClusterGrpc.getGetPositionMethod(), request, until));
        return found.hasOffset() ? OptionalLong.of(found.getOffset()) : OptionalLong.empty();
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Deadline until) {
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(until.remainingNanos(), TimeUnit.NANOSECONDS);
        try {
            return ClientCalls.blockingUnaryCall(channel, method, options, request);
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }
}
