package proglog.kafka.protocol;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/// The requests that the port serves, each with its latest version.
public enum ServedVersions {
    /// For `kafka-port` without users. SaslHandshake is served, to tell the client so.
    WITHOUT_SASL,
    WITH_SASL;

    /// The release of Kafka whose clients find all their versions of each request that is served.
    public static final String KAFKA_RELEASE = "4.4-IV2";

    // The numbers are written out, so that a new library offers no version that no handler knows.
    private static final Map<ApiKeys, Integer> LATEST =
            new EnumMap<>(
                    Map.ofEntries(
                            Map.entry(ApiKeys.API_VERSIONS, 5),
                            Map.entry(ApiKeys.SASL_HANDSHAKE, 1),
                            Map.entry(ApiKeys.SASL_AUTHENTICATE, 2),
                            Map.entry(ApiKeys.METADATA, 13),
                            Map.entry(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0),
                            Map.entry(ApiKeys.DESCRIBE_ACLS, 3),
                            Map.entry(ApiKeys.CREATE_ACLS, 3),
                            Map.entry(ApiKeys.DELETE_ACLS, 3),
                            Map.entry(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0),
                            Map.entry(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0),
                            Map.entry(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 1),
                            Map.entry(ApiKeys.ALTER_CLIENT_QUOTAS, 1),
                            Map.entry(ApiKeys.DESCRIBE_CLUSTER, 2),
                            Map.entry(ApiKeys.DESCRIBE_LOG_DIRS, 5),
                            Map.entry(ApiKeys.DESCRIBE_QUORUM, 2),
                            Map.entry(ApiKeys.DESCRIBE_PRODUCERS, 0),
                            Map.entry(ApiKeys.ELECT_LEADERS, 2),
                            Map.entry(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0),
                            Map.entry(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 1),
                            Map.entry(ApiKeys.ALTER_REPLICA_LOG_DIRS, 2),
                            Map.entry(ApiKeys.INIT_PRODUCER_ID, 5),
                            Map.entry(ApiKeys.ADD_PARTITIONS_TO_TXN, 3),
                            Map.entry(ApiKeys.ADD_OFFSETS_TO_TXN, 4),
                            Map.entry(ApiKeys.TXN_OFFSET_COMMIT, 6),
                            Map.entry(ApiKeys.END_TXN, 5),
                            Map.entry(ApiKeys.WRITE_TXN_MARKERS, 2),
                            Map.entry(ApiKeys.DESCRIBE_TRANSACTIONS, 0),
                            Map.entry(ApiKeys.LIST_TRANSACTIONS, 2),
                            Map.entry(ApiKeys.PRODUCE, 13),
                            Map.entry(ApiKeys.FETCH, 18),
                            Map.entry(ApiKeys.LIST_OFFSETS, 11),
                            Map.entry(ApiKeys.DELETE_RECORDS, 2),
                            Map.entry(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 4),
                            Map.entry(ApiKeys.FIND_COORDINATOR, 6),
                            Map.entry(ApiKeys.JOIN_GROUP, 9),
                            Map.entry(ApiKeys.SYNC_GROUP, 5),
                            Map.entry(ApiKeys.HEARTBEAT, 4),
                            Map.entry(ApiKeys.LEAVE_GROUP, 5),
                            Map.entry(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1),
                            Map.entry(ApiKeys.CONSUMER_GROUP_DESCRIBE, 1),
                            Map.entry(ApiKeys.SHARE_GROUP_HEARTBEAT, 1),
                            Map.entry(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1),
                            Map.entry(ApiKeys.OFFSET_COMMIT, 10),
                            Map.entry(ApiKeys.OFFSET_FETCH, 10),
                            Map.entry(ApiKeys.OFFSET_DELETE, 0),
                            Map.entry(ApiKeys.LIST_GROUPS, 5),
                            Map.entry(ApiKeys.DESCRIBE_GROUPS, 6),
                            Map.entry(ApiKeys.DELETE_GROUPS, 3),
                            Map.entry(ApiKeys.CREATE_TOPICS, 7),
                            Map.entry(ApiKeys.CREATE_PARTITIONS, 3),
                            Map.entry(ApiKeys.DELETE_TOPICS, 6),
                            Map.entry(ApiKeys.DESCRIBE_CONFIGS, 4),
                            Map.entry(ApiKeys.LIST_CONFIG_RESOURCES, 1),
                            Map.entry(ApiKeys.ALTER_CONFIGS, 2),
                            Map.entry(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1)));

    public boolean include(Request request) {
        return request.body().isPresent()
                && offers(request.api())
                && request.version() <= LATEST.getOrDefault(request.api(), -1);
    }

    private boolean offers(ApiKeys api) {
        return this == WITH_SASL || api != ApiKeys.SASL_AUTHENTICATE;
    }

    // Like Kafka, the port lists Produce from version 0, or librdkafka would not compress.
    public ApiVersionsResponseData response() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        LATEST.forEach((api, latest) ->
                response.apiKeys()
                        .add(
                                new ApiVersionsResponseData.ApiVersion()
                                        .setApiKey(api.id)
                                        .setMinVersion(
                                                api == ApiKeys.PRODUCE ? 0 : api.oldestVersion())
                                        .setMaxVersion(latest.shortValue())));
        response.apiKeys().removeIf(one -> !offers(ApiKeys.forId(one.apiKey())));
        return response;
    }
}
