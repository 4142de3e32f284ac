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
        Thread sender = Thread.ofVirtual().name("consume-stream").unstarted(this::send);
        call.setOnReadyHandler(this::wake);
        call.setOnCancelHandler(sender::interrupt);
        sender.start();
    }

    private void send() {
        try {
            for (long offset = request.getOffset(); ; offset++) {
                awaitConsumer(); // first, so that no record waits in memory for the consumer
                awaitRecord(offset);
                call.onNext(response(LogService.read(log, offset)));
            }
        } catch (InterruptedException _) {
            // The consumer is gone, so there is no one to tell.
        } catch (IOException | RuntimeException failure) {
            call.onError(Statuses.of(failure));
        }
    }

    private synchronized void awaitConsumer() throws InterruptedException {
        while (!call.isReady()) {
            wait();
        }
    }

    private synchronized void wake() {
        notifyAll();
    }

    private void awaitRecord(long offset) throws InterruptedException {
        while (!log.await(offset, Duration.ofMinutes(1))) {
            // A quiet log is no failure.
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
