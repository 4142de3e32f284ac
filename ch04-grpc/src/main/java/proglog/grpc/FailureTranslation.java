package proglog.grpc;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;

/// Ends a call with the right status when its service throws, or when its request cannot be parsed.
///
/// It runs next to the services, so that the other interceptors see the final status. An unexpected
/// exception becomes `INTERNAL` without details; its stack trace goes to the server's output.
/// Thread-safe.
final class FailureTranslation implements ServerInterceptor {

    private static final Logger logger = LoggerFactory.getLogger(FailureTranslation.class);

    /// Ends a call from another thread, as if the service had thrown `failure`.
    static void end(ServerCallStreamObserver<?> answers, Throwable failure) {
        if (!answers.isCancelled()) {
            // Wrapped: of the failure itself, gRPC would take a status found among its causes,
            // which may be that of a call to another server.
            answers.onError(Status.UNKNOWN.withCause(failure).asRuntimeException());
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        TranslatedCall<Q, A> translated = new TranslatedCall<>(call);
        return new SimpleForwardingServerCallListener<Q>(next.startCall(translated, headers)) {

            @Override
            public void onMessage(Q message) {
                if (message instanceof LenientMarshaller.Unreadable request) {
                    reject(request.status());
                } else if (!translated.isRejected()) {
                    translating(() -> super.onMessage(message));
                }
            }

            // A service that receives a stream first responses the requests before this one.
            private void reject(Status status) {
                translated.rejection = Optional.of(status);
                if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                    translated.close(Status.OK, new Metadata());
                    super.onCancel();
                } else {
                    translating(super::onHalfClose);
                }
            }

            @Override
            public void onHalfClose() {
                if (!translated.isRejected()) {
                    translating(super::onHalfClose);
                }
            }

            private void translating(Runnable step) {
                try {
                    step.run();
                } catch (RuntimeException failure) {
                    translated.close(Status.UNKNOWN.withCause(failure), new Metadata());
                }
            }
        };
    }

    private static final class TranslatedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        /// The status instead of OK, after an unreadable request. Set once, by the listener.
        private volatile Optional<Status> rejection = Optional.empty();

        private final @Nullable Deadline deadline = Context.current().getDeadline();

        TranslatedCall(ServerCall<Q, A> call) {
            super(call);
        }

        boolean isRejected() {
            return rejection.isPresent();
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (status.getCause() == null) {
                super.close(status.isOk() ? rejection.orElse(status) : status, trailers);
                return;
            }
            StatusRuntimeException translated = translate(status.getCause());
            Statuses.addDetails(translated, trailers);
            super.close(translated.getStatus(), trailers);
        }

        private StatusRuntimeException translate(Throwable cause) {
            return switch (cause) {
                case CommitLogException failure -> {
                    // An interrupt means that the client has cancelled, or that the server stops.
                    if (Statuses.isPrivate(failure)
                            && !(failure.getCause() instanceof InterruptedException)) {
                        logger.error("{} failed: {}", method(), failure.getMessage());
                    }
                    yield late(Statuses.of(failure));
                }
                case StatusRuntimeException status -> status;
                case RejectedException rejected -> rejected.status();
                case IllegalArgumentException refused ->
                        Status.INVALID_ARGUMENT
                                .withDescription(refused.getMessage())
                                .asRuntimeException();
                default -> {
                    logger.error("{} failed", method(), cause);
                    yield Status.INTERNAL.withDescription("internal error").asRuntimeException();
                }
            };
        }

        // A wait in the log and gRPC's timer end at the same deadline, and either may be first.
        private StatusRuntimeException late(StatusRuntimeException failure) {
            Status status = failure.getStatus();
            return status.getCode() == Status.Code.UNAVAILABLE
                            && deadline != null
                            && deadline.isExpired()
                    ? DetailedStatus.status(
                            Status.Code.DEADLINE_EXCEEDED,
                            FailureDetails.LOG_UNAVAILABLE,
                            String.valueOf(status.getDescription()),
                            Map.of())
                    : failure;
        }

        private String method() {
            return getMethodDescriptor().getFullMethodName();
        }
    }
}
