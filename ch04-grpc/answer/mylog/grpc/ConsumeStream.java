package mylog.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.time.Duration;
import mylog.v1.ConsumeRequest;
import mylog.v1.ConsumeResponse;
import mylog.v1.Record;
import mylog.v1.RecordBatch;
import proglog.course.Log;

/// Sends one consumer the records from an offset on, no faster than it reads them.
final class ConsumeStream {

    /// How long the thread may go on waiting for a record after its consumer has gone.
    private static final Duration CANCEL_CHECK = Duration.ofSeconds(1);

    private final Log log;
    private final ConsumeRequest request;
    private final ServerCallStreamObserver<ConsumeResponse> call;

    ConsumeStream(Log log, ConsumeRequest request, ServerCallStreamObserver<ConsumeResponse> call) {
        this.log = log;
        this.request = request;
        this.call = call;
    }

    /// Returns at once: gRPC runs the two handlers only after the service's method has returned.
    void start() {
        call.setOnReadyHandler(this::wake);
        // No interrupt: one that reaches a thread in a FileChannel closes the log's file.
        call.setOnCancelHandler(this::wake);
        Thread.ofVirtual().name("consume-stream").start(this::send);
    }

    private void send() {
        try {
            long offset = request.getOffset();
            while (awaitConsumer()) { // first, so that no record waits in memory for the consumer
                if (log.await(offset, CANCEL_CHECK)) {
                    call.onNext(response(LogService.read(log, offset++)));
                }
            }
        } catch (IOException | InterruptedException | RuntimeException failure) {
            call.onError(Statuses.of(failure));
        }
    }

    /// Waits until the consumer can take a response. Returns false if it is gone.
    private synchronized boolean awaitConsumer() throws InterruptedException {
        while (!call.isReady() && !call.isCancelled()) {
            wait();
        }
        return !call.isCancelled();
    }

    private synchronized void wake() {
        notifyAll();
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
