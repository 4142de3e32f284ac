package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// When a server counts as silent, and when no longer.
final class SilenceTest {

    private final List<ClientCall.Listener<?>> checks = new ArrayList<>();
    private long now;
    private final Silence silence = new Silence(Unanswering::new, () -> now);

    @Test
    void lastsFromARequestThatTimedOutUntilTheHealthCheckEnds() {
        call(1, 0, Duration.ofSeconds(2), Status.DEADLINE_EXCEEDED);
        call(3, 2, Duration.ZERO, Status.CANCELLED);
        assertThat(silence.isLong()).isTrue();
        assertThat(checks).hasSize(1);

        checks.getFirst().onClose(Status.OK, new Metadata());

        assertThat(silence.isLong()).isFalse();
    }

    @Test
    void givesTheServerASecondAfterAShortDeadline() {
        call(1, 0, Duration.ofMillis(100), Status.DEADLINE_EXCEEDED);
        assertThat(silence.isLong()).isFalse();

        now += Duration.ofMillis(900).toNanos();

        assertThat(silence.isLong()).isTrue();
    }

    @Test
    void doesNotBeginWithAnIdleStreamOrARefusal() {
        call(2, 2, Duration.ofSeconds(5), Status.CANCELLED);
        call(1, 0, Duration.ofSeconds(5), Status.UNAVAILABLE);

        assertThat(silence.isLong()).isFalse();
        assertThat(checks).isEmpty();
    }

    @Test
    void countsFromTheOldestRequestThatWaits() {
        now = Duration.ofHours(1).toNanos();
        call(1, 0, Duration.ofMillis(999), Status.CANCELLED);
        assertThat(silence.isLong()).isFalse();

        now += Duration.ofMillis(1).toNanos();
        assertThat(silence.isLong()).isTrue();
    }

    @Test
    void sendsACompleteHealthCheck() {
        ScriptedChannel channel = new ScriptedChannel();
        ClientStreamTracer tracer =
                new Silence(() -> channel, () -> now)
                        .newClientStreamTracer(
                                ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata());

        tracer.outboundMessage(0);
        tracer.streamClosed(Status.CANCELLED);

        assertThat(channel.untaken()).isOne();
        assertThat(channel.take().call()).matches(call -> call.isListening && call.isHalfClosed);
    }

    private void call(int requests, int responses, Duration wait, Status end) {
        ClientStreamTracer tracer =
                silence.newClientStreamTracer(
                        ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata());
        for (int i = 0; i < requests; i++) {
            tracer.outboundMessage(i);
        }
        for (int i = 0; i < responses; i++) {
            tracer.inboundMessage(i);
        }
        now += wait.toNanos();
        tracer.streamClosed(end);
    }

    private final class Unanswering extends Channel {

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    checks.add(listener);
                }

                @Override
                public void request(int count) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }

        @Override
        public String authority() {
            return "server";
        }
    }
}
