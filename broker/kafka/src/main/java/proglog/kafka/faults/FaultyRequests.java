package proglog.kafka.faults;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import proglog.kafka.faults.FaultRules.Entry;
import proglog.kafka.network.Connection;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.MetadataCache;

/// Applies the [FaultRules] to the requests of one connection, on that connection's thread.
public final class FaultyRequests implements RequestHandler {

    // The client id with which the test kit creates topics, sends, reads and waits.
    private static final String TEST_KIT = "proglog-kafka-test";

    // An error is about as large as its request.
    private static final MemoryPool ERRORS = new MemoryPool(Limits.BUDGET_BYTES);

    private final RequestHandler apis;
    private final FaultRules rules;
    private final MetadataCache metadata;
    // What takes the place of the handlers' last word on a response.
    private final IdentityHashMap<RequestHeader, Consumer<ApiMessage>> endings =
            new IdentityHashMap<>();
    private Optional<IllegalStateException> loss = Optional.empty();

    public FaultyRequests(RequestHandler apis, FaultRules rules, MetadataCache metadata) {
        this.apis = apis;
        this.rules = rules;
        this.metadata = metadata;
    }

    @Override
    public void handle(Request request, Connection connection) {
        AbstractRequest body = request.body().orElse(null);
        if (body == null || request.header().clientId().startsWith(TEST_KIT)) {
            apis.handle(request, connection);
        } else if (body.data() instanceof FetchRequestData fetch
                && !showsPartitions(request, fetch)) {
            var error = Errors.FETCH_SESSION_ID_NOT_FOUND.code();
            respond(request, new FetchResponseData().setErrorCode(error), connection);
        } else {
            rules.strike(rule -> chooses(rule, request, body))
                    .ifPresentOrElse(
                            entry -> apply(entry, request, body, connection),
                            () -> apis.handle(request, connection));
        }
    }

    // Within a session, a fetch leaves out the partitions that have not moved. So the client gets
    // no session while a rule needs them, as from a broker whose sessions are used up.
    private boolean showsPartitions(Request request, FetchRequestData fetch) {
        boolean areNeeded =
                rules.all().stream()
                        .filter(Entry::isLive)
                        .map(Entry::rule)
                        .filter(rule -> isOfKindAndClient(rule, request))
                        .anyMatch(rule ->
                                rule.topic().isPresent()
                                        || rule.effect() instanceof FaultRule.Reject);
        if (areNeeded && fetch.sessionEpoch() == FetchMetadata.INITIAL_EPOCH) {
            fetch.setSessionEpoch(FetchMetadata.FINAL_EPOCH);
        }
        return !areNeeded || fetch.sessionEpoch() == FetchMetadata.FINAL_EPOCH;
    }

    private static boolean isOfKindAndClient(FaultRule rule, Request request) {
        return rule.request().map(request.api()::equals).orElse(true)
                && rule.clientId().map(request.header().clientId()::equals).orElse(true);
    }

    private boolean chooses(FaultRule rule, Request request, AbstractRequest body) {
        return isOfKindAndClient(rule, request)
                && (hasResponse(body) || !rule.concernsResponse())
                && topic(rule).map(topic -> topic.isAnywhereIn(body.data())).orElse(true);
    }

    private static boolean hasResponse(AbstractRequest body) {
        return !(body.data() instanceof ProduceRequestData produce && produce.acks() == 0);
    }

    private Optional<TopicFields> topic(FaultRule rule) {
        return rule.topic()
                .map(name ->
                        new TopicFields(
                                name, metadata.partition(name, 0).map(List::of).map(TopicIds::of)));
    }

    private void apply(Entry entry, Request request, AbstractRequest body, Connection connection) {
        switch (entry.rule().effect()) {
            case FaultRule.Disconnect _ -> throw struck(entry, request);
            // Kafka, too, tells a producer with acks=0 of an error by closing the connection.
            case FaultRule.Reject _ when !hasResponse(body) -> throw struck(entry, request);
            case FaultRule.Reject(Errors error) ->
                    reject(request, body, error, topic(entry.rule()), connection);
            case FaultRule.LoseResponse _ ->
                    act(request, connection, _ -> loss = Optional.of(struck(entry, request)));
            case FaultRule.Delay(var time) ->
                    act(request, connection, _ -> await(entry, time.toNanos()));
        }
    }

    private static IllegalStateException struck(Entry entry, Request request) {
        return new IllegalStateException(
                "fault rule %s has chosen its %s request"
                        .formatted(entry.id(), request.api().name));
    }

    private static void await(Entry entry, long nanos) {
        try {
            var _ = entry.removed().await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void act(Request request, Connection connection, Consumer<ApiMessage> then) {
        endings.put(
                request.header(),
                response -> {
                    apis.responding(request, response);
                    then.accept(response);
                });
        apis.handle(request, connection);
    }

    // The node serves the other topics of the request, if the response has an error for each topic.
    private void reject(
            Request request,
            AbstractRequest body,
            Errors error,
            Optional<TopicFields> chosen,
            Connection connection) {
        ApiMessage failed = errorResponse(body, error);
        TopicFields topic = chosen.filter(one -> one.isAnywhereIn(failed)).orElse(null);
        if (topic != null) {
            List<Collection<Object>> asked = TopicFields.in(body.data());
            asked.forEach(list -> list.removeIf(topic::isIn));
            // Only the handler's response to Metadata has the brokers.
            if (request.api() == ApiKeys.METADATA
                    || !asked.stream().allMatch(Collection::isEmpty)) {
                act(request, connection, response -> copy(topic, failed, response));
                return;
            }
        }
        respond(request, failed, connection);
    }

    // The library's error for a whole fetch would only end the client's session.
    private static ApiMessage errorResponse(AbstractRequest body, Errors error) {
        if (!(body.data() instanceof FetchRequestData fetch)) {
            return body.getErrorResponse(error.exception()).data();
        }
        FetchResponseData response = new FetchResponseData();
        for (FetchRequestData.FetchTopic topic : fetch.topics()) {
            var failed =
                    new FetchableTopicResponse()
                            .setTopic(topic.topic())
                            .setTopicId(topic.topicId());
            topic.partitions()
                    .forEach(one ->
                            failed.partitions()
                                    .add(FetchResponse.partitionResponse(one.partition(), error)));
            response.responses().add(failed);
        }
        return response;
    }

    private static void copy(TopicFields topic, ApiMessage from, ApiMessage to) {
        List<Collection<Object>> sources = TopicFields.in(from);
        List<Collection<Object>> targets = TopicFields.in(to);
        for (int list = 0; list < Math.min(sources.size(), targets.size()); list++) {
            sources.get(list).stream()
                    .filter(topic::isIn)
                    .map(entry -> ((Message) entry).duplicate())
                    .forEach(targets.get(list)::add);
        }
    }

    // The handlers would replace an error that Kafka never has for such a request.
    private void respond(Request request, ApiMessage response, Connection connection) {
        endings.put(request.header(), _ -> {});
        connection.later(() ->
                connection.respond(
                        request, response, request.version(), connection.client().share(ERRORS)));
    }

    // After a lost response, the client would take a later one for it.
    @Override
    public void responding(Request request, ApiMessage response) {
        Optional.ofNullable(endings.remove(request.header()))
                .ifPresentOrElse(
                        ending -> ending.accept(response),
                        () -> apis.responding(request, response));
        if (loss.isPresent()) {
            throw loss.get();
        }
    }
}
