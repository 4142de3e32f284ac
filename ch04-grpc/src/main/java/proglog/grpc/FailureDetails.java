package proglog.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;

/// Reads the failure of a remote log from the details of a status, where [Statuses] puts it.
///
/// The details are a `google.rpc.Status` with a `google.rpc.ErrorInfo`. Their fields are read by
/// number: the library with the generated classes would be a fifth of what a client program needs.
final class FailureDetails {

    static final String DOMAIN = "proglog.dev";

    static final String OFFSET_OUT_OF_RANGE = "OFFSET_OUT_OF_RANGE";
    static final String LOG_UNAVAILABLE = "LOG_UNAVAILABLE";
    static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";
    static final String LOG_CORRUPT = "LOG_CORRUPT";

    static final String LOG_REPLACED = "LOG_REPLACED";
    static final String FORGOTTEN = "forgotten";

    private static final Metadata.Key<byte[]> DETAILS =
            Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final int STATUS_DETAILS = 3; // numbers of fields
    private static final int INFO_REASON = 1;
    private static final int INFO_DOMAIN = 2;
    private static final int INFO_METADATA = 3;
    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;

    private FailureDetails() {}

    /// The failure of the remote log; empty when something else failed.
    static Optional<CommitLogException> failure(StatusRuntimeException received) {
        return info(received).flatMap(info -> failure(info, Reasons.of(received.getStatus())));
    }

    /// The code that a server of ours has given as the reason.
    static Optional<String> reason(StatusRuntimeException received) {
        return info(received).map(ErrorInfo::reason);
    }

    private record ErrorInfo(String reason, Map<String, String> metadata) {}

    private static Optional<ErrorInfo> info(StatusRuntimeException received) {
        try {
            for (ByteString detail : messages(status(received), STATUS_DETAILS)) {
                Any any = Any.parseFrom(detail);
                if (any.getTypeUrl().endsWith("/google.rpc.ErrorInfo")) {
                    UnknownFieldSet info = UnknownFieldSet.parseFrom(any.getValue());
                    return DOMAIN.equals(text(info, INFO_DOMAIN))
                            ? Optional.of(new ErrorInfo(text(info, INFO_REASON), metadata(info)))
                            : Optional.empty();
                }
            }
        } catch (InvalidProtocolBufferException malformed) {
            // not from a server of ours
        }
        return Optional.empty();
    }

    private static UnknownFieldSet status(StatusRuntimeException received)
            throws InvalidProtocolBufferException {
        Metadata trailers = received.getTrailers();
        byte[] details = trailers == null ? null : trailers.get(DETAILS);
        return details == null
                ? UnknownFieldSet.getDefaultInstance()
                : UnknownFieldSet.parseFrom(details);
    }

    private static Optional<CommitLogException> failure(ErrorInfo info, String message) {
        Map<String, String> metadata = info.metadata();
        return switch (info.reason()) {
            case OFFSET_OUT_OF_RANGE -> outOfRange(metadata);
            case LOG_UNAVAILABLE -> Optional.of(new LogUnavailableException(message));
            case OUTCOME_UNKNOWN ->
                    Optional.of(
                            metadata.containsKey(FORGOTTEN)
                                    ? new ProducerForgottenException(message)
                                    : new OutcomeUnknownException(message));
            case LOG_CORRUPT -> Optional.of(new CorruptLogException(message));
            case LOG_REPLACED ->
                    Optional.of(new LogReplacedException(message, metadata.containsKey("deleted")));
            default -> Optional.empty();
        };
    }

    private static Optional<CommitLogException> outOfRange(Map<String, String> found) {
        try {
            return Optional.of(
                    new OffsetOutOfRangeException(
                            Long.parseLong(found.getOrDefault("offset", "0")),
                            new OffsetRange(
                                    Long.parseLong(found.getOrDefault("first", "0")),
                                    Long.parseLong(found.getOrDefault("next", "0")))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty(); // not from a server of ours
        }
    }

    private static Map<String, String> metadata(UnknownFieldSet info)
            throws InvalidProtocolBufferException {
        Map<String, String> metadata = new HashMap<>();
        for (ByteString message : messages(info, INFO_METADATA)) {
            UnknownFieldSet entry = UnknownFieldSet.parseFrom(message);
            metadata.put(text(entry, ENTRY_KEY), text(entry, ENTRY_VALUE));
        }
        return metadata;
    }

    private static String text(UnknownFieldSet message, int field) {
        List<ByteString> texts = messages(message, field);
        return texts.isEmpty() ? "" : texts.getLast().toStringUtf8();
    }

    private static List<ByteString> messages(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList();
    }
}
