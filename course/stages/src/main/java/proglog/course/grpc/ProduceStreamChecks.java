package proglog.course.grpc;

import static proglog.course.grpc.Messages.produceRecord;
import static proglog.course.grpc.Messages.produceValues;
import static proglog.course.grpc.Messages.produced;
import static proglog.v1.LogGrpc.getProduceStreamMethod;

import io.grpc.Status;
import org.junit.jupiter.api.Test;
import proglog.ProducerSequence;
import proglog.v1.ProduceRequest;

/// The first checks of [StreamChecks]: a producer's stream alone.
abstract class ProduceStreamChecks extends ServiceChecks {

    static final String IN_ORDER = "Append and acknowledge each request as it arrives, in order.";

    @Test
    void answersEachRequestWhileTheStreamIsOpen() throws Exception {
        try (Scene scene = start()) {
            var producer = scene.open(getProduceStreamMethod()).askForAll();

            producer.send(produceRecord("a")).expect(produced(0, 1), IN_ORDER);
            producer.send(produceValues("b", "c")).expect(produced(1, 2), IN_ORDER);
            scene.step("the producer ended its requests");
            producer.finish().expectOk();

            scene.expectStored(IN_ORDER, "a", "b", "c");
        }
    }

    @Test
    void keepsTheOrderOfRequestsInFlight() throws Exception {
        try (Scene scene = start()) {
            var producer = scene.open(getProduceStreamMethod()).askForAll();
            String[] values = new String[200];
            for (int i = 0; i < values.length; i++) {
                values[i] = String.valueOf(i);
                producer.send(produceRecord(values[i]));
            }
            producer.finish();

            for (int i = 0; i < values.length; i++) {
                producer.expect(produced(i, 1), IN_ORDER);
            }
            producer.expectOk();
            scene.expectStored(IN_ORDER, values);
        }
    }

    @Test
    void endsAProduceStreamWithTheStatusOfAFailure() throws Exception {
        for (Failure failure : Failure.all()) {
            try (Scene scene = start()) {
                failure.happenOn(scene, "a");

                scene.open(getProduceStreamMethod())
                        .askForAll()
                        .send(produceRecord("a"))
                        .expectEnd(failure.code(), TRANSLATE);
            }
        }
    }

    @Test
    void appendsNothingAfterARequestThatFailed() throws Exception {
        for (Failure failure : Failure.all()) {
            try (Scene scene = start()) {
                failure.happenOn(scene, "b");
                failInTheMiddle(scene, produceRecord("b"), failure.code());
            }
        }
        try (Scene scene = start()) {
            failInTheMiddle(scene, produceValues(), Status.Code.INVALID_ARGUMENT);
        }
    }

    private static void failInTheMiddle(Scene scene, ProduceRequest failing, Status.Code code)
            throws InterruptedException {
        scene.watch.delaysStatus.set(true);

        var producer = scene.open(getProduceStreamMethod()).askForAll();
        producer.send(produceRecord("a")).send(failing).send(produceRecord("c")).finish();

        producer.expect(produced(0, 1), IN_ORDER).expectEnd(code, TRANSLATE);
        scene.expectStored(
                "Requests that were on their way still arrive after onError. Remember the failure,"
                        + " and ignore them.",
                "a");

        scene.step("another producer opened a stream");
        scene.open(getProduceStreamMethod())
                .askForAll()
                .send(produceRecord("d"))
                .expect(
                        produced(1, 1),
                        "A failure ends only its own stream. Keep it in that stream's observer.");
    }

    @Test
    void appendsThroughTheMethodThatAClusterOverrides() throws Exception {
        try (Scene scene = start()) {
            var producer = scene.open(getProduceStreamMethod()).askForAll();

            producer.send(numbered(1)).send(numbered(2));

            producer.expect(produced(0, 1), IN_ORDER).expect(produced(1, 1), IN_ORDER);
            expectSequences(scene, new ProducerSequence(7, 1), new ProducerSequence(7, 2));
        }
    }
}
