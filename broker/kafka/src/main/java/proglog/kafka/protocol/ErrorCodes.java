package proglog.kafka.protocol;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.LogUnavailableException;

/// Holds each response to the error codes that Kafka returns for its request. A client fails on any
/// other code, even on one that it retries in another response. Thread-safe.
///
/// Every response passes through [#restrict], so a handler names its failure in the most exact
/// code, whatever the request's version is.
public final class ErrorCodes {

    private static final Set<Errors> OF_ANY_REQUEST =
            EnumSet.of(
                    Errors.UNKNOWN_SERVER_ERROR,
                    Errors.UNSUPPORTED_VERSION,
                    Errors.INVALID_REQUEST,
                    Errors.CLUSTER_AUTHORIZATION_FAILED,
                    Errors.GROUP_AUTHORIZATION_FAILED,
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

    // What Kafka sends in place of a code that the request's version lacks.
    private static final Map<Errors, Errors> PREDECESSORS =
            Map.of(
                    Errors.PRODUCER_FENCED,
                    Errors.INVALID_PRODUCER_EPOCH,
                    Errors.TRANSACTION_ABORTABLE,
                    Errors.INVALID_TXN_STATE,
                    Errors.CONCURRENT_TRANSACTIONS,
                    Errors.NOT_ENOUGH_REPLICAS);

    // A request has the codes of all rows that name it, and CODE@4 exists from version 4 on. The
    // code with a * replaces each retriable code that the request lacks. Where Kafka returns a code
    // that some of its clients do not retry, that code is left out.
    //
    // The last row is not Kafka's: these requests can meet a limit that Kafka does not have.
    private static final String TABLE =
            """
            PRODUCE FETCH LIST_OFFSETS OFFSET_FOR_LEADER_EPOCH DELETE_RECORDS DESCRIBE_PRODUCERS
                WRITE_TXN_MARKERS DESCRIBE_QUORUM: *NOT_LEADER_OR_FOLLOWER UNKNOWN_TOPIC_OR_PARTITION;
            PRODUCE: REQUEST_TIMED_OUT NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND
                KAFKA_STORAGE_ERROR@4 CORRUPT_MESSAGE INVALID_RECORD INVALID_TIMESTAMP MESSAGE_TOO_LARGE
                RECORD_LIST_TOO_LARGE UNSUPPORTED_COMPRESSION_TYPE UNSUPPORTED_FOR_MESSAGE_FORMAT
                INVALID_REQUIRED_ACKS INVALID_TOPIC_EXCEPTION OUT_OF_ORDER_SEQUENCE_NUMBER
                INVALID_PRODUCER_EPOCH INVALID_PRODUCER_ID_MAPPING INVALID_TXN_STATE
                TRANSACTION_ABORTABLE@11 UNKNOWN_TOPIC_ID@13 UNKNOWN_PRODUCER_ID;
            FETCH: OFFSET_OUT_OF_RANGE KAFKA_STORAGE_ERROR@6 FETCH_SESSION_ID_NOT_FOUND@7
                INVALID_FETCH_SESSION_EPOCH@7 FENCED_LEADER_EPOCH@9 UNKNOWN_TOPIC_ID@13
                INCONSISTENT_TOPIC_ID@13 FETCH_SESSION_TOPIC_ID_ERROR@7 UNKNOWN_LEADER_EPOCH@9;
            LIST_OFFSETS: LEADER_NOT_AVAILABLE KAFKA_STORAGE_ERROR FENCED_LEADER_EPOCH@4;
            LIST_OFFSETS: UNKNOWN_LEADER_EPOCH@4 OFFSET_NOT_AVAILABLE@5;
            OFFSET_FOR_LEADER_EPOCH: KAFKA_STORAGE_ERROR FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH;
            DELETE_RECORDS: REQUEST_TIMED_OUT KAFKA_STORAGE_ERROR OFFSET_OUT_OF_RANGE POLICY_VIOLATION;
            DESCRIBE_PRODUCERS: INVALID_TOPIC_EXCEPTION;
            WRITE_TXN_MARKERS: INVALID_PRODUCER_EPOCH INVALID_TXN_STATE;
            METADATA: *LEADER_NOT_AVAILABLE LISTENER_NOT_FOUND@6 UNKNOWN_TOPIC_OR_PARTITION
                UNKNOWN_TOPIC_ID INVALID_TOPIC_EXCEPTION POLICY_VIOLATION;
            DESCRIBE_TOPIC_PARTITIONS: UNKNOWN_TOPIC_OR_PARTITION INVALID_TOPIC_EXCEPTION;

            FIND_COORDINATOR: *COORDINATOR_NOT_AVAILABLE;
            JOIN_GROUP SYNC_GROUP HEARTBEAT LEAVE_GROUP CONSUMER_GROUP_HEARTBEAT OFFSET_COMMIT
                OFFSET_DELETE DELETE_GROUPS DESCRIBE_GROUPS CONSUMER_GROUP_DESCRIBE ADD_OFFSETS_TO_TXN
                TXN_OFFSET_COMMIT: *COORDINATOR_NOT_AVAILABLE NOT_COORDINATOR INVALID_GROUP_ID;
            JOIN_GROUP LEAVE_GROUP CONSUMER_GROUP_HEARTBEAT OFFSET_COMMIT OFFSET_FETCH OFFSET_DELETE
                DELETE_GROUPS DESCRIBE_GROUPS CONSUMER_GROUP_DESCRIBE: COORDINATOR_LOAD_IN_PROGRESS;
            JOIN_GROUP SYNC_GROUP HEARTBEAT LEAVE_GROUP CONSUMER_GROUP_HEARTBEAT OFFSET_COMMIT
                TXN_OFFSET_COMMIT: UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID;
            JOIN_GROUP SYNC_GROUP HEARTBEAT OFFSET_COMMIT: REBALANCE_IN_PROGRESS;
            SYNC_GROUP HEARTBEAT OFFSET_COMMIT: ILLEGAL_GENERATION;
            JOIN_GROUP SYNC_GROUP CONSUMER_GROUP_HEARTBEAT: INCONSISTENT_GROUP_PROTOCOL;
            JOIN_GROUP: MEMBER_ID_REQUIRED@4 INVALID_SESSION_TIMEOUT GROUP_MAX_SIZE_REACHED;
            CONSUMER_GROUP_HEARTBEAT: FENCED_MEMBER_EPOCH UNRELEASED_INSTANCE_ID UNSUPPORTED_ASSIGNOR
                GROUP_MAX_SIZE_REACHED INVALID_REGULAR_EXPRESSION;
            CONSUMER_GROUP_HEARTBEAT OFFSET_DELETE DELETE_GROUPS CONSUMER_GROUP_DESCRIBE:
                GROUP_ID_NOT_FOUND;
            OFFSET_COMMIT TXN_OFFSET_COMMIT: UNKNOWN_TOPIC_OR_PARTITION OFFSET_METADATA_TOO_LARGE
                INVALID_COMMIT_OFFSET_SIZE;
            OFFSET_COMMIT: GROUP_ID_NOT_FOUND@9 STALE_MEMBER_EPOCH@9;
            OFFSET_FETCH: *NOT_COORDINATOR UNSTABLE_OFFSET_COMMIT@7 UNKNOWN_MEMBER_ID@9
                STALE_MEMBER_EPOCH@9;
            OFFSET_COMMIT OFFSET_FETCH: UNKNOWN_TOPIC_ID@10;
            OFFSET_DELETE: UNKNOWN_TOPIC_OR_PARTITION GROUP_SUBSCRIBED_TO_TOPIC NON_EMPTY_GROUP;
            DELETE_GROUPS: NON_EMPTY_GROUP;
            DESCRIBE_GROUPS: GROUP_ID_NOT_FOUND@6;
            LIST_GROUPS LIST_TRANSACTIONS: *COORDINATOR_LOAD_IN_PROGRESS;

            INIT_PRODUCER_ID ADD_PARTITIONS_TO_TXN ADD_OFFSETS_TO_TXN END_TXN DESCRIBE_TRANSACTIONS:
                *COORDINATOR_NOT_AVAILABLE NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS;
            INIT_PRODUCER_ID: CONCURRENT_TRANSACTIONS INVALID_PRODUCER_EPOCH PRODUCER_FENCED@4
                INVALID_TRANSACTION_TIMEOUT;
            ADD_PARTITIONS_TO_TXN ADD_OFFSETS_TO_TXN END_TXN: CONCURRENT_TRANSACTIONS PRODUCER_FENCED@2;
            ADD_PARTITIONS_TO_TXN ADD_OFFSETS_TO_TXN END_TXN TXN_OFFSET_COMMIT: INVALID_PRODUCER_EPOCH
                INVALID_PRODUCER_ID_MAPPING INVALID_TXN_STATE;
            ADD_PARTITIONS_TO_TXN: UNKNOWN_TOPIC_OR_PARTITION OPERATION_NOT_ATTEMPTED;
            TXN_OFFSET_COMMIT: ILLEGAL_GENERATION COORDINATOR_LOAD_IN_PROGRESS@2
                TRANSACTION_ABORTABLE@4 CONCURRENT_TRANSACTIONS@5 GROUP_ID_NOT_FOUND@6
                STALE_MEMBER_EPOCH@6 UNKNOWN_TOPIC_ID@6;
            DESCRIBE_TRANSACTIONS: TRANSACTIONAL_ID_NOT_FOUND;
            LIST_TRANSACTIONS: INVALID_REGULAR_EXPRESSION;

            CREATE_TOPICS CREATE_PARTITIONS DELETE_TOPICS ALTER_CONFIGS INCREMENTAL_ALTER_CONFIGS
                CREATE_ACLS DELETE_ACLS ALTER_USER_SCRAM_CREDENTIALS ELECT_LEADERS
                ALTER_PARTITION_REASSIGNMENTS LIST_PARTITION_REASSIGNMENTS: *REQUEST_TIMED_OUT
                NOT_CONTROLLER POLICY_VIOLATION;
            CREATE_TOPICS CREATE_PARTITIONS DELETE_TOPICS ALTER_CONFIGS INCREMENTAL_ALTER_CONFIGS
                DESCRIBE_CONFIGS ELECT_LEADERS ALTER_PARTITION_REASSIGNMENTS ALTER_REPLICA_LOG_DIRS:
                UNKNOWN_TOPIC_OR_PARTITION INVALID_TOPIC_EXCEPTION;
            CREATE_TOPICS CREATE_PARTITIONS ALTER_PARTITION_REASSIGNMENTS: INVALID_REPLICATION_FACTOR
                INVALID_REPLICA_ASSIGNMENT;
            CREATE_TOPICS CREATE_PARTITIONS: INVALID_PARTITIONS;
            CREATE_TOPICS ALTER_CONFIGS INCREMENTAL_ALTER_CONFIGS: INVALID_CONFIG;
            CREATE_TOPICS: TOPIC_ALREADY_EXISTS;
            DELETE_TOPICS: UNKNOWN_TOPIC_ID;
            DESCRIBE_CONFIGS ALTER_CONFIGS INCREMENTAL_ALTER_CONFIGS: INVALID_GROUP_ID;
            ELECT_LEADERS: ELECTION_NOT_NEEDED PREFERRED_LEADER_NOT_AVAILABLE
                ELIGIBLE_LEADERS_NOT_AVAILABLE;
            ALTER_PARTITION_REASSIGNMENTS: NO_REASSIGNMENT_IN_PROGRESS;
            ALTER_REPLICA_LOG_DIRS: LOG_DIR_NOT_FOUND REPLICA_NOT_AVAILABLE;
            API_VERSIONS: REBOOTSTRAP_REQUIRED@5;
            DESCRIBE_LOG_DIRS: KAFKA_STORAGE_ERROR;
            DESCRIBE_CLUSTER: MISMATCHED_ENDPOINT_TYPE UNSUPPORTED_ENDPOINT_TYPE;
            DESCRIBE_ACLS CREATE_ACLS DELETE_ACLS: SECURITY_DISABLED;
            DESCRIBE_USER_SCRAM_CREDENTIALS ALTER_USER_SCRAM_CREDENTIALS: RESOURCE_NOT_FOUND
                DUPLICATE_RESOURCE;
            ALTER_USER_SCRAM_CREDENTIALS: UNACCEPTABLE_CREDENTIAL UNSUPPORTED_SASL_MECHANISM;
            SASL_HANDSHAKE SASL_AUTHENTICATE: ILLEGAL_SASL_STATE UNSUPPORTED_SASL_MECHANISM
                SASL_AUTHENTICATION_FAILED;

            PRODUCE INIT_PRODUCER_ID ADD_PARTITIONS_TO_TXN ADD_OFFSETS_TO_TXN TXN_OFFSET_COMMIT
                CONSUMER_GROUP_HEARTBEAT: POLICY_VIOLATION
            """;

    private static final Map<ApiKeys, ErrorCodes> OF_REQUEST = parse();

    private final Map<Errors, Integer> firstVersions = new EnumMap<>(Errors.class);
    private Optional<Errors> retried = Optional.empty(); // set by parse

    private ErrorCodes() {}

    private static Map<ApiKeys, ErrorCodes> parse() {
        Map<ApiKeys, ErrorCodes> all = new EnumMap<>(ApiKeys.class);
        for (String row : TABLE.split(";", -1)) {
            String[] sides = row.split(":", 2);
            words(sides[0])
                    .map(api -> all.computeIfAbsent(ApiKeys.valueOf(api), _ -> new ErrorCodes()))
                    .forEach(codes -> words(sides[1]).forEach(codes::add));
        }
        return all;
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.strip().split("\\s+"));
    }

    private void add(String word) {
        String[] parts = word.replace("*", "").split("@", 2);
        Errors error = Errors.valueOf(parts[0]);
        firstVersions.put(error, parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
        if (word.startsWith("*")) {
            retried = Optional.of(error);
        }
    }

    /// The codes of some version of `api`, with the denials of all requests.
    public static Set<Errors> of(ApiKeys api) {
        Set<Errors> all = EnumSet.copyOf(OF_ANY_REQUEST);
        all.addAll(OF_REQUEST.getOrDefault(api, new ErrorCodes()).firstVersions.keySet());
        return all;
    }

    /// Replaces the codes in `response` that Kafka does not return for its request, and returns the
    /// errors that `response` has then. If the request has no code for a retry, this throws instead
    /// of giving one, because every client retries after a disconnect.
    public static Set<Errors> restrict(ApiMessage response, short version) {
        ApiKeys api = ApiKeys.forId(response.apiKey());
        ErrorCodes codes = OF_REQUEST.getOrDefault(api, new ErrorCodes());
        Set<Errors> sent = EnumSet.noneOf(Errors.class);
        ErrorFields.replace(
                response,
                error -> {
                    Errors known = codes.nearest(error, api, version);
                    sent.add(known);
                    return known;
                });
        return sent;
    }

    private Errors nearest(Errors error, ApiKeys api, short version) {
        if (OF_ANY_REQUEST.contains(error)
                || version >= firstVersions.getOrDefault(error, Integer.MAX_VALUE)) {
            return error;
        }
        Errors predecessor = PREDECESSORS.get(error);
        if (predecessor != null) {
            return nearest(predecessor, api, version);
        }
        if (error.exception() instanceof RetriableException) {
            return retried.orElseThrow(() ->
                    new LogUnavailableException(
                            "%s has no code for %s, so the client must reconnect and retry"
                                    .formatted(api.name, error)));
        }
        KafkaErrors.report(
                new ApiError(
                        Errors.UNKNOWN_SERVER_ERROR,
                        "version %s of the request has no code for %s".formatted(version, error)));
        return Errors.UNKNOWN_SERVER_ERROR;
    }
}
