package proglog.loadbalance;

import io.grpc.Channel;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.logs.v1.DeleteGroupRequest;
import proglog.logs.v1.LogsGrpc;

/// Deletes a Kafka consumer group, or some of its offsets, with retries. Thread-safe.
record DeleteGroupCall(LogCalls calls, Channel channel) {

    void run(DeleteGroupRequest request) {
        AtomicInteger attempts = new AtomicInteger();
        try {
            var unused =
                    calls.change(
                            channel,
                            LogsGrpc.getDeleteGroupMethod(),
                            () -> {
                                attempts.incrementAndGet();
                                return request;
                            });
        } catch (IllegalArgumentException | IllegalStateException rejected) {
            Status.Code code = Status.fromThrowable(rejected).getCode();
            // A retry does not find the group that an earlier attempt has deleted.
            if (code != Status.Code.NOT_FOUND
                    || attempts.get() == 1
                    || request.getLogsCount() > 0) {
                throw rejected;
            }
        }
    }
}
