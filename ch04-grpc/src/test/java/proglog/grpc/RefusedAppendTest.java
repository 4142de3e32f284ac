package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.InMemoryLog;

/// What a status without details means for an append that the server has answered.
final class RefusedAppendTest {

    private final Loopback loopback = new Loopback();

    @AfterEach
    void stop() {
        loopback.close();
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_ARGUMENT, java.lang.IllegalArgumentException",
        "RESOURCE_EXHAUSTED, java.lang.IllegalArgumentException",
        "PERMISSION_DENIED, proglog.grpc.NotPermittedException",
        "UNAUTHENTICATED, proglog.grpc.NotPermittedException",
        "UNIMPLEMENTED, proglog.LogUnavailableException",
        "UNAVAILABLE, proglog.OutcomeUnknownException",
        "INTERNAL, proglog.OutcomeUnknownException"
    })
    void failsAsTheStatusSays(Status.Code code, Class<?> failure) {
        RemoteLog refused =
                new RemoteLog(
                        loopback.channel(
                                loopback.start(
                                        LogServer.builder()
                                                .intercept(new Refusing(code))
                                                .serve(new LogService(new InMemoryLog())))));

        assertThatThrownBy(() -> refused.append(Bytes.utf8("a")))
                .isExactlyInstanceOf(failure)
                .hasMessageEndingWith("the server's reason");
    }

    private record Refusing(Status.Code code) implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            call.close(code.toStatus().withDescription("the server's reason"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }
}
