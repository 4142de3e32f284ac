package proglog.course.grpc;

import io.grpc.BindableService;
import io.grpc.Status;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.course.Log;
import proglog.v1.ProduceRequest;

/// What the checks of calls and of streams share. [CallChecks] and [StreamChecks] extend it.
abstract class ServiceChecks {

    /// An exception of the log, and the status that the client must get for it.
    record Failure(Exception exception, Status.Code code) {

        static List<Failure> all() {
            return List.of(
                    new Failure(
                            new IllegalArgumentException("too large"),
                            Status.Code.INVALID_ARGUMENT),
                    new Failure(new LogUnavailableException("no leader"), Status.Code.UNAVAILABLE),
                    new Failure(new OutcomeUnknownException("no majority"), Status.Code.ABORTED),
                    new Failure(new IOException("the disk is broken"), Status.Code.INTERNAL),
                    new Failure(new ClosedChannelException(), Status.Code.INTERNAL), // no message
                    new Failure(new IllegalStateException("a bug"), Status.Code.INTERNAL));
        }

        void happenOn(Scene scene, String value) {
            scene.log.failOn(value, exception);
            scene.step(
                    "the log throws %s for \"%s\""
                            .formatted(exception.getClass().getSimpleName(), value));
        }
    }

    static final String TRANSLATE =
            "Catch the exception, and pass the status of the lesson's table to onError.";

    static final String NOT_THE_END =
            "Respond with the offset that append returned, not with log.end().";

    private final List<ProducerSequence> sequences = new CopyOnWriteArrayList<>();

    /// The reader's service for `log`, whose method `append` tells `appends` of each call.
    protected abstract BindableService service(Log log, Consumer<ProducerSequence> appends);

    Scene start() throws IOException {
        return Scene.start(log -> service(log, sequences::add));
    }

    Scene startWithARival() throws IOException {
        Scene scene = start();
        scene.log.admitRival();
        scene.step("another producer appends just before and just after each append");
        return scene;
    }

    static ProduceRequest numbered(long sequence) {
        return Messages.produceRecord("a").toBuilder()
                .setProducerId(7)
                .setSequence(sequence)
                .build();
    }

    void expectSequences(Scene scene, ProducerSequence... expected) {
        if (!sequences.equals(List.of(expected))) {
            scene.step("LogService.append was called with " + sequences);
            throw scene.story(
                    "LogService.append should have been called with " + List.of(expected) + ".",
                    "Append each request through that method, with the request's producer_id and"
                            + " sequence.");
        }
    }
}
