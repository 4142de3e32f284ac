package proglog.grpc;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import com.google.rpc.LocalizedMessage;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.Map;

/// A status with the details that say which failure it is, for programs and for people.
final class DetailedStatus {

    private DetailedStatus() {}

    static StatusRuntimeException status(
            Status.Code code, String reason, String message, Map<String, String> metadata) {
        return StatusProto.toStatusRuntimeException(
                com.google.rpc.Status.newBuilder()
                        .setCode(code.value())
                        .setMessage(message)
                        .addDetails(
                                Any.pack(
                                        ErrorInfo.newBuilder()
                                                .setDomain(FailureDetails.DOMAIN)
                                                .setReason(reason)
                                                .putAllMetadata(metadata)
                                                .build()))
                        .addDetails(
                                Any.pack(
                                        LocalizedMessage.newBuilder()
                                                .setLocale("en-US")
                                                .setMessage(message)
                                                .build()))
                        .build());
    }
}
