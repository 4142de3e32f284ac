package proglog.course;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;

/// The answer to a read past the end of a log, in the form that Proglog's own clients understand.
public final class OutOfRange {

    private OutOfRange() {}

    /// `OUT_OF_RANGE`, with details from which a program can read the log's `end`.
    public static StatusRuntimeException of(long offset, long end) {
        ErrorInfo details =
                ErrorInfo.newBuilder()
                        .setDomain("proglog.dev")
                        .setReason("OFFSET_OUT_OF_RANGE")
                        .putMetadata("offset", String.valueOf(offset))
                        .putMetadata("first", "0")
                        .putMetadata("next", String.valueOf(end))
                        .build();
        return StatusProto.toStatusRuntimeException(
                com.google.rpc.Status.newBuilder()
                        .setCode(Status.Code.OUT_OF_RANGE.value())
                        .setMessage("offset %s is outside [0, %s)".formatted(offset, end))
                        .addDetails(Any.pack(details))
                        .build());
    }
}
