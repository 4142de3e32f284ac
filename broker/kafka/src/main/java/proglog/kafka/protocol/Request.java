package proglog.kafka.protocol;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// A request with its header. Immutable.
///
/// @param body empty if the library does not know that version
public record Request(RequestHeader header, Optional<AbstractRequest> body) {

    private static final Set<ApiKeys> QUERIES =
            Set.of(
                    ApiKeys.METADATA,
                    ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                    ApiKeys.DESCRIBE_ACLS,
                    ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                    ApiKeys.DESCRIBE_LOG_DIRS,
                    ApiKeys.DESCRIBE_PRODUCERS,
                    ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                    ApiKeys.LIST_TRANSACTIONS,
                    ApiKeys.DESCRIBE_TRANSACTIONS,
                    ApiKeys.FIND_COORDINATOR,
                    ApiKeys.LIST_GROUPS,
                    ApiKeys.DESCRIBE_GROUPS,
                    ApiKeys.CONSUMER_GROUP_DESCRIBE,
                    ApiKeys.OFFSET_FETCH,
                    ApiKeys.LIST_CONFIG_RESOURCES,
                    ApiKeys.DESCRIBE_CONFIGS);

    public ApiKeys api() {
        return header.apiKey();
    }

    public short version() {
        return header.apiVersion();
    }

    /// Whether repeating it changes nothing, and its response can be much larger than it is.
    public boolean isQuery() {
        return QUERIES.contains(api());
    }
}
