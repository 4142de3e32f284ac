package proglog.kafka.faults;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_REPLICA_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.ELECT_LEADERS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LEAVE_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_DELETE;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.SYNC_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_TXN_MARKERS;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.protocol.ErrorCodes;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.topics.access.Need;
import proglog.topics.v1.RuleEntry.Resource;

/// Says what each kind of request can name, and where its handler meets each error.
final class Places {

    // The errors of each of these kinds of request are about that, unless they say otherwise.
    private static final Set<ApiKeys> OF_PARTITIONS =
            EnumSet.of(
                    PRODUCE,
                    FETCH,
                    LIST_OFFSETS,
                    OFFSET_FOR_LEADER_EPOCH,
                    DELETE_RECORDS,
                    DESCRIBE_PRODUCERS,
                    WRITE_TXN_MARKERS,
                    ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    ALTER_REPLICA_LOG_DIRS);
    private static final Set<ApiKeys> OF_TOPICS =
            EnumSet.of(
                    METADATA,
                    DESCRIBE_TOPIC_PARTITIONS,
                    CREATE_TOPICS,
                    CREATE_PARTITIONS,
                    DELETE_TOPICS);
    private static final Set<ApiKeys> OF_GROUPS =
            EnumSet.of(
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    CONSUMER_GROUP_HEARTBEAT,
                    CONSUMER_GROUP_DESCRIBE,
                    DESCRIBE_GROUPS,
                    DELETE_GROUPS,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    OFFSET_DELETE);
    private static final Set<ApiKeys> OF_TRANSACTIONS =
            EnumSet.of(
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN,
                    DESCRIBE_TRANSACTIONS);
    private static final Set<ApiKeys> OF_RESOURCES =
            EnumSet.of(DESCRIBE_CONFIGS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS);

    private static final Set<ApiKeys> ALSO_OF_PARTITIONS =
            EnumSet.of(
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    OFFSET_DELETE,
                    TXN_OFFSET_COMMIT,
                    ADD_PARTITIONS_TO_TXN);

    // Their partitions only filter the response, and have no errors.
    private static final Set<ApiKeys> FILTERED =
            EnumSet.of(DESCRIBE_LOG_DIRS, LIST_PARTITION_REASSIGNMENTS);

    private Places() {}

    static boolean namesPartitions(ApiKeys api) {
        return OF_PARTITIONS.contains(api)
                || ALSO_OF_PARTITIONS.contains(api)
                || FILTERED.contains(api);
    }

    /// Whether a request of this kind can have a [Mention] at `place`.
    static boolean names(ApiKeys api, Place place) {
        return switch (place) {
            case REQUEST -> true;
            case TOPIC ->
                    namesPartitions(api)
                            || OF_TOPICS.contains(api)
                            || OF_RESOURCES.contains(api)
                            || api == CONSUMER_GROUP_HEARTBEAT;
            case GROUP ->
                    OF_GROUPS.contains(api)
                            || OF_RESOURCES.contains(api)
                            || api == FIND_COORDINATOR
                            || api == ADD_OFFSETS_TO_TXN
                            || api == TXN_OFFSET_COMMIT;
            case TRANSACTION ->
                    OF_TRANSACTIONS.contains(api)
                            || api == FIND_COORDINATOR
                            || api == INIT_PRODUCER_ID
                            || api == PRODUCE;
            case SESSION -> api == FETCH;
            case LEADER -> api == METADATA;
            case APPEND -> api == PRODUCE;
        };
    }

    /// The errors with which a broker can respond to `api`.
    static Stream<Errors> errors(ApiKeys api) {
        return ErrorCodes.of(api).stream().filter(error -> isPossible(api, error));
    }

    private static boolean isPossible(ApiKeys api, Errors error) {
        return switch (error) {
            // These come only with a member id, another error or a partition's replicas.
            case MEMBER_ID_REQUIRED, OPERATION_NOT_ATTEMPTED, LISTENER_NOT_FOUND -> false;
            case CLUSTER_AUTHORIZATION_FAILED -> needsTheCluster(api);
            default ->
                    own(api, error)
                            .map(place -> names(api, place) && !FILTERED.contains(api))
                            .orElse(true);
        };
    }

    // A consumer's fetch and a list of groups need no permission on the cluster.
    private static boolean needsTheCluster(ApiKeys api) {
        return api != FETCH
                && api != LIST_GROUPS
                && Stream.of(Need.values())
                        .filter(need -> need.requests().contains(api.name))
                        .anyMatch(need ->
                                need != Need.NOTHING
                                        && need.resource() == Resource.RESOURCE_CLUSTER);
    }

    /// Where the handler of `api` meets `error`.
    ///
    /// @param chosen the place by which a rule chooses the request, if any
    static Place of(ApiKeys api, Errors error, Optional<Place> chosen) {
        return own(api, error).orElseGet(() -> usual(api, chosen));
    }

    private static Optional<Place> own(ApiKeys api, Errors error) {
        return Optional.ofNullable(
                switch (error) {
                    case TOPIC_AUTHORIZATION_FAILED,
                            UNKNOWN_TOPIC_OR_PARTITION,
                            UNKNOWN_TOPIC_ID,
                            INVALID_TOPIC_EXCEPTION,
                            OFFSET_METADATA_TOO_LARGE,
                            UNSTABLE_OFFSET_COMMIT,
                            GROUP_SUBSCRIBED_TO_TOPIC ->
                            Place.TOPIC;
                    case GROUP_AUTHORIZATION_FAILED, INVALID_GROUP_ID -> Place.GROUP;
                    case TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> Place.TRANSACTION;
                    case CLUSTER_AUTHORIZATION_FAILED -> Place.REQUEST;
                    case FETCH_SESSION_ID_NOT_FOUND,
                            INVALID_FETCH_SESSION_EPOCH,
                            FETCH_SESSION_TOPIC_ID_ERROR ->
                            Place.SESSION;
                    // A topic with this error would have no partitions to assign.
                    case LEADER_NOT_AVAILABLE -> api == METADATA ? Place.LEADER : null;
                    // A leader appends first, and then waits for its followers.
                    case NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT ->
                            api == PRODUCE ? Place.APPEND : null;
                    default -> null;
                });
    }

    private static Place usual(ApiKeys api, Optional<Place> chosen) {
        if (OF_PARTITIONS.contains(api) || OF_TOPICS.contains(api)) {
            return Place.TOPIC;
        } else if (OF_GROUPS.contains(api)) {
            return Place.GROUP;
        } else if (OF_TRANSACTIONS.contains(api)) {
            return Place.TRANSACTION;
        }
        return chosen.filter(_ -> !FILTERED.contains(api)).orElse(Place.REQUEST);
    }
}
