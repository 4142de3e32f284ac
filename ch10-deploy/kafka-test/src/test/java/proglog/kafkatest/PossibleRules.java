package proglog.kafkatest;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// The requests that a broker serves, each with the errors that it accepts in a rule.
record PossibleRules(Map<ApiKeys, List<Errors>> errors) {

    // A client rejoins its group after these.
    private static final Set<Errors> OF_MEMBERSHIP =
            EnumSet.of(
                    Errors.UNKNOWN_MEMBER_ID,
                    Errors.ILLEGAL_GENERATION,
                    Errors.REBALANCE_IN_PROGRESS,
                    Errors.FENCED_MEMBER_EPOCH,
                    Errors.STALE_MEMBER_EPOCH);

    /// Reads them from the messages with which `broker` rejects an impossible rule.
    static PossibleRules of(TestBroker broker) {
        Map<ApiKeys, List<Errors>> errors = new EnumMap<>(ApiKeys.class);
        for (ApiKeys api : ApiKeys.values()) {
            String[] reason =
                    String.valueOf(
                                    catchThrowable(() ->
                                            broker.on(api.name).respondWith("NETWORK_EXCEPTION")))
                            .split("only with ", -1);
            if (reason.length == 2) {
                errors.put(api, Stream.of(reason[1].split(", ", -1)).map(Errors::valueOf).toList());
            }
        }
        return new PossibleRules(errors);
    }

    static boolean isRetriable(Errors error) {
        return error.exception() instanceof RetriableException || OF_MEMBERSHIP.contains(error);
    }

    List<Errors> errors(ApiKeys api, boolean areRetriable) {
        return errors.getOrDefault(api, List.of()).stream()
                .filter(error -> isRetriable(error) == areRetriable)
                .toList();
    }
}
