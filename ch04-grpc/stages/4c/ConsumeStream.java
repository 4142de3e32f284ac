package mylog.grpc;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import mylog.v1.ConsumeRequest;
import mylog.v1.ConsumeResponse;
import mylog.v1.Record;
import mylog.v1.RecordBatch;
import proglog.course.Log;

/// Sends one consumer the records from an offset on, as fast as the log has them. Stage
/// `back-pressure` shows what that costs.
final class ConsumeStream {

    private final Log log;
    private final ConsumeRequest request;
    private final StreamObserver<ConsumeResponse> call;

    ConsumeStream(Log log, ConsumeRequest request, StreamObserver<ConsumeResponse> call) {
        this.log = log;
        this.request = request;
        this.call = call;
    }

    /// Returns at once.
    void start() {
        Thread.ofVirtual().name("consume-stream").start(this::send);
    }

    private void send() {
        try {
            long offset = request.getOffset();
            while (true) {
                if (log.await(offset, Duration.ofSeconds(1))) {
                    call.onNext(response(LogService.read(log, offset++)));
                }
            }
        } catch (IOException | InterruptedException | RuntimeException failure) {
            call.onError(Statuses.of(failure));
        }
    }

    private ConsumeResponse response(Record record) {
        if (request.getMaxBatchBytes() == 0) {
            return ConsumeResponse.newBuilder().setRecord(record).build();
        }
        var batch =
                RecordBatch.newBuilder()
                        .setFirstOffset(record.getOffset())
                        .addValues(record.getValue());
        return ConsumeResponse.newBuilder().addBatches(batch).build();
    }
}
