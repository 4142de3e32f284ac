package proglog.named;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.grpc.CallThread;
import proglog.named.Replica.Values;
import proglog.named.v1.LogState;

/// What the metadata of a call to `logs.v1.Logs` says. Immutable.
///
/// @param name of the log; empty if the call names none
/// @param id of the log, in hexadecimal; empty if any log of that name will do
record Calls(String name, Optional<String> id, Values values) {

    private static final Metadata.Key<String> NAME = key("proglog-log");
    private static final Metadata.Key<String> ID = key("proglog-log-of-id");
    private static final Metadata.Key<String> ENVELOPES = key("proglog-envelopes");

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    static Calls of(Metadata headers) {
        return new Calls(
                Optional.ofNullable(headers.get(NAME)).orElse(""),
                Optional.ofNullable(headers.get(ID)),
                "true".equals(headers.get(ENVELOPES)) ? Values.ENVELOPES : Values.PLAIN);
    }

    void requireName() {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the call names no log in its metadata proglog-log");
        }
        LogNames.require(name);
    }

    /// The log among `logs`, by name, that the call is for.
    Optional<LogState> find(Map<String, LogState> logs) {
        return Optional.ofNullable(logs.get(name))
                .filter(log -> id.isEmpty() || id.get().equals(Long.toHexString(log.getId())));
    }

    /// Like [#find], but fails if there is no such log.
    LogState require(Map<String, LogState> logs) {
        requireName();
        return find(logs).orElseThrow(this::missing);
    }

    // The client of a log that is deleted must not retry its call, as after a restore.
    private RuntimeException missing() {
        if (id.isEmpty()) {
            return unknown(name);
        }
        return StatusProto.toStatusRuntimeException(
                com.google.rpc.Status.newBuilder()
                        .setCode(Status.Code.NOT_FOUND.value())
                        .setMessage("the log '%s' was deleted".formatted(name))
                        .addDetails(
                                Any.pack(
                                        ErrorInfo.newBuilder()
                                                .setDomain("proglog.dev")
                                                .setReason("LOG_REPLACED")
                                                .putMetadata("deleted", name)
                                                .build()))
                        .build());
    }

    /// The failure of a call for the log `name`, which does not exist.
    static RuntimeException unknown(String name) {
        return Status.NOT_FOUND
                .withDescription(
                        "there is no log '%1$s'; to create it: proglog log create %1$s"
                                .formatted(name))
                .asRuntimeException();
    }

    /// Ends a unary call with the result of `work`.
    static <A> void answer(StreamObserver<A> answers, Supplier<A> work) {
        answers.onNext(CallThread.run(work));
        answers.onCompleted();
    }
}
