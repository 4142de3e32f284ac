package proglog.topics.replicas;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.topics.partition.Partition;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;

/// Fails a stream that would give a client a wrong picture of a compacted partition. Thread-safe.
///
/// A released client that reconnects reads its last record again, and discards it. If compaction
/// has removed that record, the client would discard the next one. So a stream begins in such a gap
/// only if its request accepts gaps. A marker has never been a record, so a stream may begin there.
///
/// @param mayLackTombstones as in [Replica#mayLackTombstones]
/// @param allAcceptGaps whether no released client can make these calls
record GapGuard(Partition partition, BooleanSupplier mayLackTombstones, boolean allAcceptGaps)
        implements ServerInterceptor {

    private static final long ANY = -1;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (call.getMethodDescriptor().getType() != MethodDescriptor.MethodType.SERVER_STREAMING) {
            return next.startCall(call, headers);
        }
        AtomicLong expected = new AtomicLong(ANY);
        ServerCall<Q, A> checked =
                new SimpleForwardingServerCall<>(call) {
                    private boolean hasBegun; // by the stream's thread

                    @Override
                    public void sendMessage(A message) {
                        if (!hasBegun && message instanceof ConsumeResponse first) {
                            check(first, expected.get());
                        }
                        hasBegun = true;
                        super.sendMessage(message);
                    }
                };
        return new SimpleForwardingServerCallListener<>(next.startCall(checked, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof ConsumeRequest request
                        && !allAcceptGaps
                        && !request.getAcceptsGaps()
                        && !request.hasFromTimeUnixNanos()) {
                    expected.set(request.getOffset());
                }
                super.onMessage(message);
            }
        };
    }

    private void check(ConsumeResponse first, long expected) {
        if (mayLackTombstones.getAsBoolean()) {
            throw new LogUnavailableException(
                    "this replica of a compacted partition is out of sync, and may hold keys that"
                            + " were deleted; retry when the partition has a leader");
        }
        long offset =
                first.hasRecord()
                        ? first.getRecord().getOffset()
                        : first.getBatches(0).getFirstOffset();
        if (expected != ANY && offset != expected && expected < partition.compactedEnd()) {
            throw new OffsetOutOfRangeException(
                    expected,
                    new OffsetRange(
                            offset, Math.max(offset + 1, partition.transactions().recordsEnd())));
        }
    }
}
