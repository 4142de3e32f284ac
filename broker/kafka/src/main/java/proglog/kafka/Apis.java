package proglog.kafka;

import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.kafka.admin.AdminApis;
import proglog.kafka.admin.MetadataApi;
import proglog.kafka.fetch.FetchApi;
import proglog.kafka.fetch.FetchSessions;
import proglog.kafka.fetch.OffsetsApi;
import proglog.kafka.groups.AbsentGroups;
import proglog.kafka.groups.CommitsApi;
import proglog.kafka.groups.Coordinator;
import proglog.kafka.groups.EpochGroupsApi;
import proglog.kafka.groups.FindCoordinatorApi;
import proglog.kafka.groups.GroupsApi;
import proglog.kafka.groups.GrowthNotices;
import proglog.kafka.groups.ListGroupsApi;
import proglog.kafka.groups.OffsetFetchApi;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Connection;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.kafka.network.Listeners;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.produce.Presence;
import proglog.kafka.produce.ProduceApi;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.DevAdvice;
import proglog.kafka.protocol.ErrorCodes;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Reauthorization;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.ServedVersions;
import proglog.kafka.protocol.TopicIds;
import proglog.kafka.transactions.LateRequests;
import proglog.kafka.transactions.TransactionAdminApi;
import proglog.kafka.transactions.TransactionOffsetsApi;
import proglog.kafka.transactions.TransactionsApi;
import proglog.topics.MetadataCache;
import proglog.topics.Topics;

/// Dispatches each request to its handler. Thread-safe.
final class Apis {

    private static final Duration LOADING = Duration.ofSeconds(2);

    private final MemoryPool responses = new MemoryPool(Limits.BUDGET_BYTES);
    private final FetchSessions sessions = new FetchSessions(Limits.SESSION_PARTITIONS);
    private final MetadataCache cache;
    private final Function<Protocol, ServedVersions> served;
    private final MetadataApi metadata;
    private final ProduceApi produce;
    private final FetchApi fetch;
    private final OffsetsApi offsets;
    private final FindCoordinatorApi findCoordinator;
    private final GroupsApi groups;
    private final ListGroupsApi listGroups;
    private final EpochGroupsApi epochGroups;
    private final CommitsApi commits;
    private final OffsetFetchApi offsetFetch;
    private final TransactionsApi transactions;
    private final TransactionOffsetsApi transactionOffsets;
    private final TransactionAdminApi transactionAdmin;
    private final PortMetrics metrics;
    private final Rejections rejections;
    private final AdminApis admin;

    Apis(
            Topics all,
            Listeners listeners,
            Function<Protocol, ServedVersions> served,
            Coordinator coordinator,
            MemoryPool received,
            int autoCreated,
            String clusterId,
            Meter meter) {
        this.served = served;
        cache = all.metadata();
        TopicIds ids = new TopicIds(cache);
        metadata = new MetadataApi(cache, all.admin(), ids, autoCreated, clusterId);
        produce = new ProduceApi(cache, all.replicas(), all.transactions(), received, responses);
        fetch = new FetchApi(cache, all.replicas(), ids, responses, sessions);
        offsets = new OffsetsApi(cache, all.replicas());
        findCoordinator = new FindCoordinatorApi(cache, all.groups());
        var growth = new GrowthNotices(cache, autoCreated > 0);
        groups = new GroupsApi(all.configs().brokerSettings(), coordinator, growth);
        listGroups = new ListGroupsApi(cache, all.groups(), coordinator);
        epochGroups = new EpochGroupsApi(coordinator);
        commits = new CommitsApi(cache, ids, coordinator);
        offsetFetch = new OffsetFetchApi(cache, all.transactions(), ids, coordinator);
        var late = new LateRequests(all.groups(), all.transactions(), coordinator::resignedNanos);
        transactions = new TransactionsApi(cache, all.transactions(), late);
        transactionOffsets =
                new TransactionOffsetsApi(all.transactions(), coordinator, commits, late);
        transactionAdmin = new TransactionAdminApi(cache, all.transactions());
        metrics = new PortMetrics(cache, all.replicas(), meter);
        rejections = new Rejections(ids, InstantSource.system());
        admin = new AdminApis(all, listeners, autoCreated, clusterId);
    }

    ApiVersionsResponseData withFeatures(ApiVersionsResponseData response) {
        return Features.addTo(response);
    }

    double sessionUsage() {
        return sessions.usage();
    }

    PortMetrics metrics() {
        return metrics;
    }

    Rejections rejections() {
        return rejections;
    }

    /// The handler for one connection.
    RequestHandler after(Arrival arrival) {
        return new RequestHandler() {
            @Override
            public void handle(Request request, Connection connection) {
                Apis.this.handle(request, connection, arrival);
            }

            @Override
            public void responding(Request request, ApiMessage response) {
                Set<Errors> failures = ErrorCodes.restrict(response, request.version());
                metrics.responded(request.api(), response, failures);
                rejections.note(request, response, failures);
            }
        };
    }

    private ServedVersions served(Arrival arrival) {
        return served.apply(arrival.listener().protocol());
    }

    private void handle(Request request, Connection connection, Arrival arrival) {
        metrics.requested(request.api());
        boolean isServed = served(arrival).include(request);
        if (!isServed && request.api() == ApiKeys.API_VERSIONS) { // the client retries
            connection.respond(
                    request,
                    served(arrival).response().setErrorCode(Errors.UNSUPPORTED_VERSION.code()),
                    (short) 0,
                    connection.client().share(responses));
            return;
        }
        // Not every response has an error field. After a disconnect the client tries another
        // broker.
        if (request.api() != ApiKeys.API_VERSIONS && !cache.awaitLoaded(Deadline.after(LOADING))) {
            throw new LogUnavailableException(
                    "this node has not caught up with a majority of the nodes since its start");
        }
        AbstractRequest body =
                request.body()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "%s version %s is not supported; use a client for Kafka 2.1 to 4"
                                                .formatted(request.api().name, request.version())));
        if (isServed && body.data() instanceof ProduceRequestData data) {
            produce.begin(request, data, connection, arrival);
        } else if (isServed && body.data() instanceof FetchRequestData data) {
            fetch.respond(request, data, connection, arrival);
        } else if (body.data() instanceof ProduceRequestData data && data.acks() == 0) {
            throw new IllegalArgumentException(
                    "Produce version %s is not supported, so these batches with acks=0 are lost; enable ApiVersions requests in the client"
                            .formatted(request.version()));
        } else if (isServed) {
            respond(request, body, connection, arrival);
        } else {
            ApiMessage response =
                    responseOrError(
                            body,
                            () -> {
                                throw Errors.UNSUPPORTED_VERSION.exception(
                                        "Proglog does not support %s in version %s; docs/reference/kafka-compatibility.md lists the unsupported features"
                                                .formatted(request.api().name, request.version()));
                            });
            connection.later(() ->
                    connection.respond(
                            request,
                            response,
                            request.version(),
                            connection.client().share(responses)));
        }
    }

    // A response is built before its size is known. If the pool has no room for the response to a
    // query, the response is dropped and rebuilt later. Other responses are about as large as their
    // requests.
    private void respond(
            Request request, AbstractRequest body, Connection connection, Arrival arrival) {
        Supplier<ApiMessage> handler = () -> response(request, body, connection, arrival);
        Supplier<ApiMessage> response =
                () ->
                        responseOrError(
                                body,
                                () ->
                                        Reauthorization.around(
                                                connection.client().channel(), handler));
        MemoryPool.Share share = connection.client().share(responses);
        int missing = sendIfFree(request, response.get(), share, connection);
        if (missing > 0) {
            var _ = connection.take(share, missing, () -> {});
            try {
                connection.respond(request, response.get(), request.version(), share);
            } catch (RuntimeException | Error failure) {
                share.close();
                throw failure;
            }
        }
    }

    // Returns 0 if `response` was sent, and otherwise its size.
    private static int sendIfFree(
            Request request, ApiMessage response, MemoryPool.Share share, Connection connection) {
        if (request.isQuery()) {
            int size = response.size(new ObjectSerializationCache(), request.version());
            if (size > Limits.FREE_BYTES && !share.tryGrow(size)) {
                return size;
            }
        }
        connection.respond(request, response, request.version(), share);
        return 0;
    }

    private static ApiMessage responseOrError(AbstractRequest body, Supplier<ApiMessage> response) {
        try {
            return response.get();
        } catch (ApiException rejection) {
            KafkaErrors.report(ApiError.fromThrowable(rejection));
            ApiMessage failed = body.getErrorResponse(rejection).data();
            // Kafka's coordinator repeats the member's id, which getErrorResponse leaves out.
            return body.data() instanceof JoinGroupRequestData request
                    ? ((JoinGroupResponseData) failed).setMemberId(request.memberId())
                    : failed;
        }
    }

    // A Login has taken the SASL requests that were in place.
    private ApiException noLogin(Arrival arrival) {
        Protocol protocol = arrival.listener().protocol();
        if (served(arrival) == ServedVersions.WITHOUT_SASL) {
            return Errors.UNSUPPORTED_SASL_MECHANISM.exception(
                    DevAdvice.choose(
                            "proglog dev has no log-in: set security.protocol=PLAINTEXT",
                            "SASL needs a listener for it, or kafka-port with TLS; and a user,"
                                    + " which proglog user add creates"));
        }
        return Errors.ILLEGAL_SASL_STATE.exception(
                protocol == Protocol.PLAINTEXT || protocol == Protocol.SSL
                        ? "the listener %s has no log-in: set security.protocol=%s"
                                .formatted(arrival.listener().name(), protocol)
                        : "a client logs in once, at the start of its connection");
    }

    private ApiMessage response(
            Request request, AbstractRequest body, Connection connection, Arrival arrival) {
        Caller caller = connection.caller();
        short version = request.version();
        caller.meet(Place.REQUEST);
        return switch (body.data()) {
            case ApiVersionsRequestData data -> {
                metadata.requireIntended(data);
                yield withFeatures(served(arrival).response());
            }
            case SaslHandshakeRequestData _, SaslAuthenticateRequestData _ ->
                    throw noLogin(arrival);
            case MetadataRequestData _ ->
                    metadata.describe((MetadataRequest) body, caller, arrival);
            case FindCoordinatorRequestData data ->
                    findCoordinator.find(data, version, caller, arrival);
            case InitProducerIdRequestData data ->
                    data.transactionalId() == null
                            ? produce.newProducer(data, caller)
                            : transactions.init(data, caller, Presence.on(connection));
            case AddPartitionsToTxnRequestData data ->
                    transactions.addPartitions(data, caller, Presence.on(connection));
            case AddOffsetsToTxnRequestData data ->
                    transactions.addGroup(data, caller, Presence.on(connection));
            case TxnOffsetCommitRequestData data ->
                    transactionOffsets.commit(data, version, caller, Presence.on(connection));
            case EndTxnRequestData data ->
                    transactions.end(data, version, caller, Presence.on(connection));
            case ListTransactionsRequestData data -> transactionAdmin.list(data, caller);
            case DescribeTransactionsRequestData data -> transactionAdmin.describe(data, caller);
            case WriteTxnMarkersRequestData data -> transactionAdmin.abort(data, caller);
            case ListOffsetsRequestData data -> offsets.list(data, version, caller);
            case OffsetForLeaderEpochRequestData data -> offsets.endOfEpoch(data, caller);
            case JoinGroupRequestData data -> groups.join(request, data, connection);
            case SyncGroupRequestData data -> groups.sync(data, connection);
            case HeartbeatRequestData data -> groups.heartbeat(data, caller);
            case LeaveGroupRequestData _ -> groups.leave((LeaveGroupRequest) body, caller);
            case ConsumerGroupHeartbeatRequestData data ->
                    epochGroups.heartbeat(data, version, request.header().clientId(), caller);
            case ConsumerGroupDescribeRequestData data -> epochGroups.describe(data, caller);
            case ShareGroupHeartbeatRequestData _ -> AbsentGroups.shareHeartbeat();
            case StreamsGroupHeartbeatRequestData _ -> AbsentGroups.streamsHeartbeat();
            case ListGroupsRequestData data -> listGroups.list(data, caller);
            case DescribeGroupsRequestData data -> groups.describe(data, version, caller);
            case DeleteGroupsRequestData data -> groups.delete(data, caller);
            case OffsetCommitRequestData data -> commits.commit(data, version, caller);
            case OffsetFetchRequestData _ -> offsetFetch.fetch((OffsetFetchRequest) body, caller);
            case OffsetDeleteRequestData data -> commits.delete(data, caller);
            default -> admin.response(body, caller, arrival);
        };
    }
}
