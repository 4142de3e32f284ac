package proglog.kafka.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import proglog.Deadline;
import proglog.HostPort;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.GroupsPartition;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;

/// Names the coordinator. One node coordinates all groups and transactions, so a request waits for
/// it once, however many keys it has. Thread-safe.
public record FindCoordinatorApi(MetadataCache metadata, GroupsPartition groups) {

    private static final Duration ELECTION = Duration.ofSeconds(5);

    public FindCoordinatorResponseData find(
            FindCoordinatorRequestData request, short version, Caller caller, Arrival arrival) {
        CoordinatorType type = CoordinatorType.forId(request.keyType());
        if (version >= FindCoordinatorRequest.MIN_BATCHED_VERSION) {
            return new FindCoordinatorResponseData()
                    .setCoordinators(find(type, request.coordinatorKeys(), caller, arrival));
        }
        var only = find(type, List.of(request.key()), caller, arrival).getFirst();
        return new FindCoordinatorResponseData()
                .setErrorCode(only.errorCode())
                .setErrorMessage(only.errorMessage())
                .setNodeId(only.nodeId())
                .setHost(only.host())
                .setPort(only.port());
    }

    private List<FindCoordinatorResponseData.Coordinator> find(
            CoordinatorType type, List<String> keys, Caller caller, Arrival arrival) {
        List<ApiError> rejections = new ArrayList<>();
        keys.forEach(key -> rejections.add(KafkaErrors.ofGroup(() -> require(type, key, caller))));
        var found =
                rejections.stream().anyMatch(ApiError::isSuccess)
                        ? locate(arrival)
                        : none(ApiError.NONE);
        List<FindCoordinatorResponseData.Coordinator> results = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            ApiError rejection = rejections.get(i);
            results.add(
                    (rejection.isSuccess() ? found.duplicate() : none(rejection))
                            .setKey(keys.get(i)));
        }
        return results;
    }

    private static void require(CoordinatorType type, String key, Caller caller) {
        Need need =
                switch (type) {
                    case GROUP -> Need.SEE_GROUP;
                    case TRANSACTION -> Need.SEE_TRANSACTION;
                    case SHARE -> throw AbsentGroups.noShareCoordinator();
                };
        caller.require(need, key);
    }

    private FindCoordinatorResponseData.Coordinator locate(Arrival arrival) {
        var found = none(ApiError.NONE);
        ApiError error =
                KafkaErrors.ofGroup(() -> {
                    String node =
                            groups.coordinator(Deadline.after(ELECTION))
                                    .orElseThrow(Errors.COORDINATOR_NOT_AVAILABLE::exception)
                                    .name();
                    Brokers brokers = Brokers.of(metadata, arrival);
                    HostPort address =
                            brokers.address(node)
                                    .orElseThrow(() ->
                                            Errors.COORDINATOR_NOT_AVAILABLE.exception(
                                                    node
                                                            + " lacks the listener "
                                                            + arrival.listener().name()));
                    found.setNodeId(brokers.id(node))
                            .setHost(address.host())
                            .setPort(address.port());
                });
        if (error.isSuccess()) {
            return found;
        }
        boolean isFinal = error.exception() instanceof AuthorizationException;
        return none(
                isFinal ? error : new ApiError(Errors.COORDINATOR_NOT_AVAILABLE, error.message()));
    }

    private static FindCoordinatorResponseData.Coordinator none(ApiError error) {
        return new FindCoordinatorResponseData.Coordinator()
                .setNodeId(-1)
                .setPort(-1)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
