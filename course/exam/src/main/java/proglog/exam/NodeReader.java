package proglog.exam;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.torture.CheckedHistory;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.LogGrpc;

/// Reads one node, which may say that its log ends only after a barrier (stage fresh-reads).
/// Thread-safe.
record NodeReader(String node, ManagedChannel channel) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PERIOD = Duration.ofMillis(50);
    private static final int SLOWEST_RECORDS_PER_SECOND = 1_000;

    static NodeReader connect(Sitting sitting, ClusterNode node) {
        return new NodeReader(node.name(), sitting.connect(node.rpcAddress()));
    }

    /// Reads the newest acknowledged record again and again, until the thread is interrupted.
    void watch(CheckedHistory history) {
        while (Deadline.never().pause(PERIOD)) {
            long offset = history.end() - 1;
            long start = history.now();
            try {
                if (offset >= 0) {
                    history.read(node, offset, start, read(offset));
                }
            } catch (StatusRuntimeException _) {
                // A node that is down or cut off need not answer.
            }
        }
    }

    private Optional<byte[]> read(long offset) {
        try {
            var request = ConsumeRequest.newBuilder().setOffset(offset).build();
            return Optional.of(stub(TIMEOUT).consume(request).getRecord().getValue().toByteArray());
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /// All values of the node, once it has caught up.
    List<byte[]> wholeLog(Duration limit) throws IOException {
        long end = awaitEnd(limit);
        List<byte[]> values = new ArrayList<>();
        Context.CancellableContext call = Context.current().withCancellation();
        try {
            call.run(() -> {
                Iterator<ConsumeResponse> stream =
                        stub(limit.plusSeconds(end / SLOWEST_RECORDS_PER_SECOND))
                                .consumeStream(ConsumeRequest.getDefaultInstance());
                while (values.size() < end && stream.hasNext()) {
                    values.add(stream.next().getRecord().getValue().toByteArray());
                }
            });
        } catch (StatusRuntimeException failure) {
            throw unreadable(values.size(), end, failure.getStatus().toString());
        } finally {
            call.close(); // the stream never ends by itself
        }
        if (values.size() < end) {
            throw unreadable(values.size(), end, "it has ended");
        }
        return values;
    }

    private IOException unreadable(long offset, long end, String why) {
        return new IOException(
                "%s has %s records, but its ConsumeStream fails at offset %s: %s"
                        .formatted(node, end, offset, why));
    }

    private long awaitEnd(Duration limit) throws IOException {
        Deadline deadline = Deadline.after(limit);
        String last = "its log goes on growing";
        do {
            try {
                long end =
                        stub(TIMEOUT).getOffsets(GetOffsetsRequest.getDefaultInstance()).getNext();
                if (read(end).isEmpty()) {
                    return end;
                }
            } catch (StatusRuntimeException failure) {
                last = String.valueOf(failure.getMessage());
            }
        } while (deadline.pause(PERIOD));
        throw new IOException(
                "%s did not catch up within %s s: %s".formatted(node, limit.toSeconds(), last));
    }

    private LogGrpc.LogBlockingStub stub(Duration timeout) {
        return LogGrpc.newBlockingStub(channel).withDeadlineAfter(timeout);
    }
}
