package proglog.course.grpc;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import proglog.course.Story;

/// The client's side of one call. It notes what it sends and receives as steps of the story.
final class Call<Q, A> {

    /// A response, or else the status that ends the call.
    private record Event<A>(Optional<A> response, Status status) {}

    // A client on a network has this limit, and the in-process transport has none.
    private static final int LARGEST_RESPONSE_BYTES = 4 << 20;

    private final Scene scene;
    private final String method;
    private final ClientCall<Q, A> call;
    private final BlockingQueue<Event<A>> events = new LinkedBlockingQueue<>();

    private Call(Scene scene, String method, ClientCall<Q, A> call) {
        this.scene = scene;
        this.method = method;
        this.call = call;
    }

    static <Q, A> Call<Q, A> start(
            Scene scene, MethodDescriptor<Q, A> method, ClientCall<Q, A> call) {
        Call<Q, A> started = new Call<>(scene, String.valueOf(method.getBareMethodName()), call);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(A response) {
                        started.events.add(new Event<>(Optional.of(response), Status.OK));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        started.events.add(new Event<>(Optional.empty(), status));
                    }
                },
                new Metadata());
        return started;
    }

    Call<Q, A> askFor(int responses) {
        call.request(responses);
        return this;
    }

    Call<Q, A> askForAll() {
        return askFor(1_000_000);
    }

    Call<Q, A> send(Q request) {
        scene.step("%s sent %s".formatted(method, Messages.text(request)));
        scene.noteRequest(request);
        call.sendMessage(request);
        return this;
    }

    /// Tells the server that no request follows.
    Call<Q, A> finish() {
        call.halfClose();
        return this;
    }

    void cancel() {
        call.cancel("the client has left", null);
    }

    /// Whether a response or the status waits to be taken.
    boolean hasEvent() {
        return !events.isEmpty();
    }

    /// The next response; a story with `advice` if there is none.
    A next(String advice) throws InterruptedException {
        String broken = method + " should have sent a response.";
        return take(broken, advice).response().orElseThrow(() -> scene.story(broken, advice));
    }

    Call<Q, A> expect(A expected, String advice) throws InterruptedException {
        if (!next(advice).equals(expected)) {
            throw scene.story(
                    "The response should have been " + Messages.text(expected) + ".", advice);
        }
        return this;
    }

    void expectEnd(Status.Code code, String advice) throws InterruptedException {
        String broken = "%s should have ended with the status %s.".formatted(method, code);
        Event<A> event = take(broken, advice);
        if (event.response().isPresent() || event.status().getCode() != code) {
            throw scene.story(broken, advice);
        }
    }

    void expectOk() throws InterruptedException {
        expectEnd(Status.Code.OK, "Call onCompleted after the last response.");
    }

    private Event<A> take(String broken, String advice) throws InterruptedException {
        long start = System.nanoTime();
        Event<A> event;
        while ((event = events.poll(50, TimeUnit.MILLISECONDS)) == null) {
            if (System.nanoTime() - start > Scene.LIMIT.toNanos()
                    || !scene.log.uncaught.isEmpty()) {
                scene.step(method + " waited, and got nothing");
                throw scene.story(broken, advice);
            }
        }
        Status status = event.status();
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            throw notWritten();
        }
        if (event.response().orElse(null) instanceof Message response
                && response.getSerializedSize() > LARGEST_RESPONSE_BYTES) {
            throw scene.story(
                    "%s has sent a response of %s bytes, and a client rejects one of more than 4 MiB."
                            .formatted(method, response.getSerializedSize()),
                    "Add no further value to a response that has max_batch_bytes.");
        }
        String reason = status.getDescription() == null ? "" : ": " + status.getDescription();
        if (event.response().isPresent()) {
            scene.step(method + " got " + Messages.text(event.response().get()));
        } else {
            scene.step(method + " ended with " + status.getCode() + reason);
        }
        scene.requireOneAppendForARequest();
        return event;
    }

    private Story notWritten() {
        return scene.story(
                method + " is not written yet: the service returned UNIMPLEMENTED.",
                "Override %s%s in LogService, and do not call the method of the superclass."
                        .formatted(Character.toLowerCase(method.charAt(0)), method.substring(1)));
    }
}
