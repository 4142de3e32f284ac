package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Whatever failure a handler meets, its response has a code that clients handle in that request.
final class RetriedErrorsTest {

    private static final Map<String, Errors> WORDS =
            Map.ofEntries(
                    Map.entry("leader", Errors.NOT_LEADER_OR_FOLLOWER),
                    Map.entry("leaderless", Errors.LEADER_NOT_AVAILABLE),
                    Map.entry("listener", Errors.LISTENER_NOT_FOUND),
                    Map.entry("topic", Errors.UNKNOWN_TOPIC_OR_PARTITION),
                    Map.entry("storage", Errors.KAFKA_STORAGE_ERROR),
                    Map.entry("epoch", Errors.FENCED_LEADER_EPOCH),
                    Map.entry("timeout", Errors.REQUEST_TIMED_OUT),
                    Map.entry("replicas", Errors.NOT_ENOUGH_REPLICAS),
                    Map.entry("moved", Errors.NOT_COORDINATOR),
                    Map.entry("absent", Errors.COORDINATOR_NOT_AVAILABLE),
                    Map.entry("loading", Errors.COORDINATOR_LOAD_IN_PROGRESS),
                    Map.entry("concurrent", Errors.CONCURRENT_TRANSACTIONS),
                    Map.entry("controller", Errors.NOT_CONTROLLER));

    // From the response handlers of Kafka's Java clients 2.1.1, 2.8.2, 3.6.2 and 4.3.1 and of
    // librdkafka: the codes after which each of them that sends the request goes on.
    private static final Map<ApiKeys, String> RETRIED =
            Map.ofEntries(
                    Map.entry(ApiKeys.PRODUCE, "leader topic storage timeout replicas"),
                    Map.entry(ApiKeys.FETCH, "leader topic storage epoch"),
                    Map.entry(ApiKeys.LIST_OFFSETS, "leader leaderless topic storage epoch"),
                    Map.entry(ApiKeys.OFFSET_FOR_LEADER_EPOCH, "leader topic storage epoch"),
                    Map.entry(ApiKeys.METADATA, "leaderless listener topic"),
                    Map.entry(ApiKeys.FIND_COORDINATOR, "absent"),
                    Map.entry(ApiKeys.JOIN_GROUP, "moved absent loading"),
                    Map.entry(ApiKeys.SYNC_GROUP, "moved absent"),
                    Map.entry(ApiKeys.HEARTBEAT, "moved absent"),
                    Map.entry(ApiKeys.LEAVE_GROUP, "moved absent loading"),
                    Map.entry(ApiKeys.CONSUMER_GROUP_HEARTBEAT, "moved absent loading"),
                    Map.entry(ApiKeys.OFFSET_COMMIT, "moved absent loading timeout topic"),
                    Map.entry(ApiKeys.OFFSET_FETCH, "moved loading"),
                    Map.entry(ApiKeys.DESCRIBE_GROUPS, "moved absent loading"),
                    Map.entry(ApiKeys.CONSUMER_GROUP_DESCRIBE, "moved absent loading"),
                    Map.entry(ApiKeys.DELETE_GROUPS, "moved absent loading"),
                    Map.entry(ApiKeys.LIST_GROUPS, "loading"),
                    Map.entry(ApiKeys.INIT_PRODUCER_ID, "moved absent loading concurrent"),
                    Map.entry(
                            ApiKeys.ADD_PARTITIONS_TO_TXN, "moved absent loading concurrent topic"),
                    Map.entry(ApiKeys.ADD_OFFSETS_TO_TXN, "moved absent loading concurrent"),
                    Map.entry(ApiKeys.TXN_OFFSET_COMMIT, "moved absent loading timeout topic"),
                    Map.entry(ApiKeys.END_TXN, "moved absent loading concurrent"),
                    Map.entry(ApiKeys.DESCRIBE_TRANSACTIONS, "moved absent loading"),
                    Map.entry(ApiKeys.LIST_TRANSACTIONS, "loading"),
                    Map.entry(ApiKeys.DESCRIBE_PRODUCERS, "leader topic"),
                    Map.entry(ApiKeys.WRITE_TXN_MARKERS, "leader topic"));

    private static final List<Supplier<RuntimeException>> FAILURES =
            List.of(
                    () -> new LogUnavailableException("no leader"),
                    () -> new OutcomeUnknownException("no majority"),
                    () -> new CorruptLogException("a wrong checksum"));

    private record Served(ApiKeys api, short version) {}

    private static Stream<Served> served() {
        return ServedVersions.WITH_SASL.response().apiKeys().stream()
                .flatMap(one ->
                        IntStream.rangeClosed(one.minVersion(), one.maxVersion())
                                .mapToObj(version ->
                                        new Served(ApiKeys.forId(one.apiKey()), (short) version)));
    }

    // What KafkaErrors makes of the node's failures, and what handlers throw themselves.
    private static Set<Errors> passingFailures() {
        Set<Errors> errors = EnumSet.copyOf(WORDS.values());
        List<Function<Runnable, ApiError>> handlers =
                List.of(KafkaErrors::ofPartition, KafkaErrors::ofGroup, KafkaErrors::ofTopic);
        for (var handler : handlers) {
            for (var failure : FAILURES) {
                Runnable work =
                        () -> {
                            throw failure.get();
                        };
                errors.add(handler.apply(work).error());
            }
        }
        return errors;
    }

    // Gives `message` one part in each list and `error` in each code, and returns those codes.
    private static List<Supplier<Errors>> fill(Object message, Errors error)
            throws ReflectiveOperationException {
        List<Supplier<Errors>> codes = new ArrayList<>();
        for (Field field : message.getClass().getDeclaredFields()) {
            field.setAccessible(true);
            if (Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            if (field.getName().endsWith("rrorCode")) {
                field.setShort(message, error.code());
                codes.add(() -> read(field, message));
            } else if (Collection.class.isAssignableFrom(field.getType())) {
                codes.addAll(addPart(message, field, error));
            } else if (Message.class.isAssignableFrom(field.getType())) {
                Object part = field.getType().getConstructor().newInstance();
                field.set(message, part);
                codes.addAll(fill(part, error));
            }
        }
        return codes;
    }

    private static List<Supplier<Errors>> addPart(Object message, Field field, Errors error)
            throws ReflectiveOperationException {
        boolean isList = field.getType() == List.class;
        var type = isList ? field.getGenericType() : field.getType().getGenericSuperclass();
        var element = (Class<?>) ((ParameterizedType) type).getActualTypeArguments()[0];
        if (!Message.class.isAssignableFrom(element)) {
            return List.of();
        }
        Object part = element.getConstructor().newInstance();
        List<Supplier<Errors>> codes = fill(part, error);
        Object parts = isList ? new ArrayList<>() : field.getType().getConstructor().newInstance();
        Collection.class.getMethod("add", Object.class).invoke(parts, part);
        field.set(message, parts);
        return codes;
    }

    private static Errors read(Field field, Object message) {
        try {
            return Errors.forCode(field.getShort(message));
        } catch (IllegalAccessException failure) {
            throw new LinkageError(field.toString(), failure);
        }
    }

    // The code that a client gets for `error`, which must be the same at each depth.
    private static Errors sent(Served request, Errors error) throws ReflectiveOperationException {
        ApiMessage response = request.api().messageType.newResponse();
        List<Supplier<Errors>> codes = fill(response, error);
        Set<Errors> counted = ErrorCodes.restrict(response, request.version());
        assertThat(codes.stream().map(Supplier::get).collect(Collectors.toSet()))
                .as("%s in %s", error, request)
                .hasSize(1)
                .isEqualTo(counted);
        return counted.iterator().next();
    }

    @Test
    void aPassingFailureGetsACodeThatEachClientOfTheRequestRetries() throws Exception {
        Set<Errors> failures = passingFailures();
        for (Served request : served().filter(one -> RETRIED.containsKey(one.api())).toList()) {
            List<Errors> retried =
                    Stream.of(RETRIED.getOrDefault(request.api(), "").split(" "))
                            .map(WORDS::get)
                            .collect(Collectors.toCollection(ArrayList::new));
            if (request.api() == ApiKeys.TXN_OFFSET_COMMIT && request.version() >= 5) {
                retried.add(Errors.CONCURRENT_TRANSACTIONS); // only Java's client 4 sends those
            }
            for (Errors failure : failures) {
                assertThat(sent(request, failure)).as("%s in %s", failure, request).isIn(retried);
            }
        }
    }

    @Test
    void noRequestTurnsAPassingFailureIntoAFinalOneOrTheReverse() throws Exception {
        for (Served request : served().toList()) {
            for (Errors error : EnumSet.complementOf(EnumSet.of(Errors.NONE))) {
                boolean passes = error.exception() instanceof RetriableException;
                try {
                    assertThat(sent(request, error).exception() instanceof RetriableException)
                            .as("%s in %s", error, request)
                            .isEqualTo(passes);
                } catch (LogUnavailableException _) { // the connection is closed
                    assertThat(passes).as("%s in %s", error, request).isTrue();
                    assertThat(RETRIED).doesNotContainKey(request.api());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OFFSET_FETCH, 3, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR",
        "FETCH, 12, REQUEST_TIMED_OUT, NOT_LEADER_OR_FOLLOWER",
        "FETCH, 5, KAFKA_STORAGE_ERROR, NOT_LEADER_OR_FOLLOWER",
        "FETCH, 6, KAFKA_STORAGE_ERROR, KAFKA_STORAGE_ERROR",
        "PRODUCE, 9, REQUEST_TIMED_OUT, REQUEST_TIMED_OUT",
        "PRODUCE, 9, CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS",
        "PRODUCE, 12, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "PRODUCE, 10, TRANSACTION_ABORTABLE, INVALID_TXN_STATE",
        "PRODUCE, 11, TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE",
        "INIT_PRODUCER_ID, 3, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "INIT_PRODUCER_ID, 4, PRODUCER_FENCED, PRODUCER_FENCED",
        "END_TXN, 1, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "END_TXN, 2, PRODUCER_FENCED, PRODUCER_FENCED",
        "TXN_OFFSET_COMMIT, 5, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "TXN_OFFSET_COMMIT, 1, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE",
        "HEARTBEAT, 4, TOPIC_ALREADY_EXISTS, UNKNOWN_SERVER_ERROR"
    })
    void aVersionGetsTheCodeThatItKnows(ApiKeys api, short version, Errors met, Errors expected)
            throws Exception {
        assertThat(sent(new Served(api, version), met)).isEqualTo(expected);
    }

    @Test
    void aRequestWithoutACodeForARetryLosesItsConnection() {
        var request = new Served(ApiKeys.DESCRIBE_CONFIGS, (short) 4);

        assertThatThrownBy(() -> sent(request, Errors.NOT_CONTROLLER))
                .isInstanceOf(LogUnavailableException.class);
    }
}
