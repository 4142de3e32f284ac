package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.LogGrpc;

/// A service is told once that its stream has ended, even if both the client and the server end it.
final class StreamDrainerTest {

    private final StreamDrainer drainer = new StreamDrainer();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final ServerCall.Listener<ConsumeRequest> stream =
            drainer.interceptCall(new FakeCall(), new Metadata(), (_, _) -> new Ends(events));

    @Test
    void tellsAServiceThatTheClientHasCancelled() {
        stream.onCancel();

        assertThat(events).containsExactly("cancelled");
    }

    @Test
    void tellsAServiceOnceThatItsStreamWasDrained() {
        drainer.drain();
        Background.until(() -> !events.isEmpty());

        stream.onComplete();

        assertThat(events).containsExactly("cancelled");
    }

    @Test
    void dropsAResponseAfterTheServerHasStopped() {
        RecordedCall call = new RecordedCall();

        drainer.endWrites(Duration.ZERO);
        var _ =
                drainer.interceptCall(
                        call,
                        new Metadata(),
                        (late, _) -> {
                            late.close(Status.OK, new Metadata());
                            return new Ends(events);
                        });

        assertThat(call.ends).isEmpty();
    }

    private static final class Ends extends ServerCall.Listener<ConsumeRequest> {

        private final List<String> events;

        Ends(List<String> events) {
            this.events = events;
        }

        @Override
        public void onCancel() {
            events.add("cancelled");
        }

        @Override
        public void onComplete() {
            events.add("completed");
        }
    }

    /// A call without a client.
    private static final class FakeCall extends ServerCall<ConsumeRequest, ConsumeResponse> {

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(ConsumeResponse message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<ConsumeRequest, ConsumeResponse> getMethodDescriptor() {
            return LogGrpc.getConsumeStreamMethod();
        }
    }
}
