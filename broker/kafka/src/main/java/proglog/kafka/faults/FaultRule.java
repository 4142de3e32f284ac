package proglog.kafka.faults;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.protocol.InjectedError;
import proglog.kafka.protocol.InjectedError.Place;

/// Chooses requests, and says what happens to them. A rule by which no broker could act is an
/// `IllegalArgumentException`. Immutable.
///
/// @param times empty if the rule applies until it is removed
record FaultRule(Choice choice, OptionalInt times, Effect effect) {

    private static final Duration LONGEST_DELAY = Duration.ofMinutes(10);

    /// What happens to a chosen request.
    sealed interface Effect {}

    /// The request's handler meets `error`.
    record Reject(Errors error) implements Effect {}

    /// The node responds later.
    record Delay(Duration time) implements Effect {}

    /// The node closes the connection, and does not act.
    record Disconnect() implements Effect {}

    /// The node acts, and closes the connection in place of the response.
    record LoseResponse() implements Effect {}

    FaultRule {
        Choice.require(times.orElse(1) > 0, "times must be at least 1");
        if (effect instanceof Reject(Errors error)) {
            requirePossible(choice, error);
        } else if (effect instanceof Delay(Duration time)) {
            Choice.require(
                    time.isPositive() && time.compareTo(LONGEST_DELAY) <= 0,
                    "a delay must be 1 to %s ms".formatted(LONGEST_DELAY.toMillis()));
        }
    }

    private static void requirePossible(Choice choice, Errors error) {
        Choice.require(error != Errors.NONE, "NONE is no error");
        Choice.require(
                choice.request().isPresent(),
                "an error needs the kind of request, such as Produce");
        ApiKeys api = choice.request().orElseThrow();
        if (Places.errors(api).noneMatch(error::equals)) {
            String possible = Places.errors(api).map(Errors::name).sorted().collect(joining(", "));
            throw new IllegalArgumentException(
                    "no broker responds to %s with %s, only with %s"
                            .formatted(api.name, error, possible));
        }
        Choice.require(
                choice.partition().isEmpty()
                        || (error != Errors.TOPIC_AUTHORIZATION_FAILED
                                && error != Errors.UNKNOWN_TOPIC_ID
                                && error != Errors.INVALID_TOPIC_EXCEPTION),
                "%s concerns a whole topic; leave out the partition".formatted(error));
    }

    /// Whether a request with these `mentions` meets the conditions, and has a place for the error.
    boolean fits(List<Mention> mentions) {
        return choice.isMetBy(mentions)
                && injected("").map(error -> hasPlace(error, mentions)).orElse(true);
    }

    private static boolean hasPlace(InjectedError error, List<Mention> mentions) {
        Place named =
                switch (error.place()) {
                    case LEADER, APPEND -> Place.TOPIC;
                    case REQUEST, TOPIC, GROUP, TRANSACTION, SESSION -> error.place();
                };
        return named == Place.REQUEST || mentions.stream().anyMatch(one -> one.place() == named);
    }

    /// The error of this rule, if it has one, with the message `reason`.
    Optional<InjectedError> injected(String reason) {
        if (!(effect instanceof Reject(Errors error))) {
            return Optional.empty();
        }
        Place place =
                Places.of(
                        choice.request().orElseThrow(),
                        error,
                        choice.topic()
                                .map(_ -> Place.TOPIC)
                                .or(() -> choice.group().map(_ -> Place.GROUP)));
        return Optional.of(
                switch (place) {
                    case TOPIC, LEADER, APPEND ->
                            new InjectedError(
                                    error, place, choice.topic(), choice.partition(), reason);
                    case GROUP ->
                            new InjectedError(
                                    error, place, choice.group(), OptionalInt.empty(), reason);
                    case REQUEST, TRANSACTION, SESSION ->
                            new InjectedError(
                                    error, place, Optional.empty(), OptionalInt.empty(), reason);
                });
    }

    /// Whether the rule needs a response, which a Produce request with `acks=0` does not get.
    boolean concernsResponse() {
        return effect instanceof Delay || effect instanceof LoseResponse;
    }

    /// Whether this rule takes every request of the `later` one, for as long as it exists.
    boolean hides(FaultRule later) {
        return times.isEmpty() && choice.includes(later.choice);
    }

    /// What happens to a chosen request, in words.
    String action() {
        return switch (effect) {
            case Reject(var error) -> "error " + error;
            case Delay(var time) -> "delay of %s ms".formatted(time.toMillis());
            case Disconnect _ -> "disconnect";
            case LoseResponse _ -> "lost response";
        };
    }
}
