package proglog.kafka.faults;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.protocol.ServedVersions;
import proglog.topics.catalogue.PartitionNames;

/// Chooses requests, and says what happens to them. An empty condition admits every request. A rule
/// that could never apply is an `IllegalArgumentException`. Immutable.
///
/// @param times empty if the rule applies until it is removed
record FaultRule(
        Optional<ApiKeys> request,
        Optional<String> topic,
        Optional<String> clientId,
        OptionalInt times,
        Effect effect) {

    private static final Duration LONGEST_DELAY = Duration.ofMinutes(10);

    /// What happens to a chosen request.
    sealed interface Effect {}

    /// The node responds with `error`, and does not act.
    record Reject(Errors error) implements Effect {}

    /// The node acts, and responds later.
    record Delay(Duration time) implements Effect {}

    /// The node closes the connection, and does not act.
    record Disconnect() implements Effect {}

    /// The node acts, and closes the connection in place of the response.
    record LoseResponse() implements Effect {}

    FaultRule {
        require(times.orElse(1) > 0, "times must be at least 1");
        request.ifPresent(api -> {
            require(
                    ServedVersions.WITHOUT_SASL.response().apiKeys().find(api.id) != null,
                    "this node serves no %s request".formatted(api.name));
            require(
                    topic.isEmpty() || TopicFields.exist(api),
                    "a %s request has no list of topics; choose it by its client id"
                            .formatted(api.name));
        });
        topic.ifPresent(name ->
                require(
                        PartitionNames.isTopic(name),
                        "no topic can be called '%s'".formatted(name)));
        if (effect instanceof Reject(Errors error)) {
            require(error != Errors.NONE, "NONE is no error");
            require(request.isPresent(), "an error needs the kind of request, such as Produce");
        } else if (effect instanceof Delay(Duration time)) {
            require(
                    time.isPositive() && time.compareTo(LONGEST_DELAY) <= 0,
                    "a delay must be 1 to %s ms".formatted(LONGEST_DELAY.toMillis()));
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /// Whether the rule needs a response, which a Produce request with `acks=0` does not get.
    boolean concernsResponse() {
        return effect instanceof Delay || effect instanceof LoseResponse;
    }

    /// Whether this rule takes every request of the `later` one, for as long as it exists.
    boolean hides(FaultRule later) {
        return times.isEmpty()
                && (request.isEmpty() || request.equals(later.request))
                && (topic.isEmpty() || topic.equals(later.topic))
                && (clientId.isEmpty() || clientId.equals(later.clientId));
    }
}
