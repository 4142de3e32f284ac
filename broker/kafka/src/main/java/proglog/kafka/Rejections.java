package proglog.kafka;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.TopicIds;
import proglog.text.VisibleText;

/// Counts the recent responses with an error, for the console. Thread-safe.
final class Rejections {

    static final int MOST = 100;
    static final Duration KEPT = Duration.ofMinutes(10);

    // Steps of the protocol, which every working client meets.
    private static final Set<Errors> ROUTINE =
            EnumSet.of(
                    Errors.NONE,
                    Errors.MEMBER_ID_REQUIRED,
                    Errors.REBALANCE_IN_PROGRESS,
                    Errors.CONCURRENT_TRANSACTIONS,
                    Errors.FETCH_SESSION_ID_NOT_FOUND,
                    Errors.TOPIC_ALREADY_EXISTS);

    private final TopicIds ids;
    private final InstantSource clock;
    private final SequencedMap<Object, RejectedRequests> latestLast =
            new LinkedHashMap<>(); // guarded by this

    private record Failure(String topic, Errors error) {}

    Rejections(TopicIds ids, InstantSource clock) {
        this.ids = ids;
        this.clock = clock;
    }

    /// @param errors all that `response` has
    void note(Request request, ApiMessage response, Set<Errors> errors) {
        if (ROUTINE.containsAll(errors) || request.api() == ApiKeys.API_VERSIONS) {
            return;
        }
        List<Failure> ofTopics = ofTopics(response).filter(Rejections::counts).distinct().toList();
        Stream<Failure> all =
                ofTopics.isEmpty()
                        ? errors.stream().map(error -> new Failure("", error))
                        : ofTopics.stream();
        all.filter(Rejections::counts)
                .limit(MOST)
                .forEach(failure ->
                        add(
                                new RejectedRequests(
                                        VisibleText.brief(request.header().clientId()),
                                        request.api().name,
                                        VisibleText.brief(failure.topic()),
                                        failure.error().name(),
                                        1,
                                        clock.millis())));
    }

    private static boolean counts(Failure failure) {
        return !ROUTINE.contains(failure.error());
    }

    private Stream<Failure> ofTopics(ApiMessage response) {
        return switch (response) {
            case ProduceResponseData data ->
                    each(
                            data.responses(),
                            topic ->
                                    of(
                                            ids.name(topic.name(), topic.topicId()),
                                            topic.partitionResponses(),
                                            one -> one.errorCode()));
            case FetchResponseData data ->
                    each(
                            data.responses(),
                            topic -> of(topic.topic(), topic.partitions(), one -> one.errorCode()));
            case ListOffsetsResponseData data ->
                    each(
                            data.topics(),
                            topic -> of(topic.name(), topic.partitions(), one -> one.errorCode()));
            case OffsetCommitResponseData data ->
                    each(
                            data.topics(),
                            topic ->
                                    of(
                                            ids.name(topic.name(), topic.topicId()),
                                            topic.partitions(),
                                            one -> one.errorCode()));
            case MetadataResponseData data ->
                    each(
                            data.topics(),
                            topic ->
                                    of(
                                            ids.name(topic.name(), topic.topicId()),
                                            List.of(topic),
                                            one -> one.errorCode()));
            case CreateTopicsResponseData data ->
                    each(
                            data.topics(),
                            topic -> of(topic.name(), List.of(topic), one -> one.errorCode()));
            default -> Stream.empty();
        };
    }

    private static <T> Stream<Failure> each(
            Collection<T> topics, Function<T, Stream<Failure>> failures) {
        return topics.stream().flatMap(failures);
    }

    private static <T> Stream<Failure> of(String topic, List<T> parts, ToIntFunction<T> code) {
        return parts.stream()
                .map(part -> new Failure(topic, Errors.forCode((short) code.applyAsInt(part))));
    }

    private synchronized void add(RejectedRequests one) {
        RejectedRequests before = latestLast.get(one.kind());
        latestLast.putLast(one.kind(), before == null || isOld(before) ? one : before.plus(one));
        if (latestLast.size() > MOST) {
            latestLast.pollFirstEntry();
        }
    }

    private boolean isOld(RejectedRequests one) {
        return clock.millis() - one.lastMillis() > KEPT.toMillis();
    }

    /// Each kind that has occurred within [#KEPT], the latest first.
    synchronized List<RejectedRequests> recent() {
        return latestLast.sequencedValues().reversed().stream().filter(one -> !isOld(one)).toList();
    }
}
