package proglog.kafka.groups;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.kafka.protocol.KafkaErrors;

/// Rejects the members of share groups and streams groups. The port lists their heartbeats among
/// its requests, because librdkafka waits without an error for a coordinator that lists them.
public final class AbsentGroups {

    private static final String NO_SHARE_GROUPS =
            "Proglog has no share groups: use a consumer group";
    private static final String NO_STREAMS_GROUPS =
            "Proglog has no streams groups: set group.protocol=classic";

    private AbsentGroups() {}

    public static ShareGroupHeartbeatResponseData shareHeartbeat() {
        return new ShareGroupHeartbeatResponseData()
                .setErrorCode(reported(NO_SHARE_GROUPS))
                .setErrorMessage(NO_SHARE_GROUPS);
    }

    public static StreamsGroupHeartbeatResponseData streamsHeartbeat() {
        return new StreamsGroupHeartbeatResponseData()
                .setErrorCode(reported(NO_STREAMS_GROUPS))
                .setErrorMessage(NO_STREAMS_GROUPS);
    }

    /// Rejects a search for the coordinator of a share partition, which only brokers send. Kafka
    /// has the same code for the versions that predate share groups.
    static ApiException noShareCoordinator() {
        return Errors.INVALID_REQUEST.exception(NO_SHARE_GROUPS);
    }

    private static short reported(String message) {
        KafkaErrors.report(new ApiError(Errors.UNSUPPORTED_VERSION, message));
        return Errors.UNSUPPORTED_VERSION.code();
    }
}
