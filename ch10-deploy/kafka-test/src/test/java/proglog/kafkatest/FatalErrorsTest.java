package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each error that a rule can give, and that is not retriable, reaches the application.
@Tag("long")
@WithTestBroker(
        topics = {"orders", "orders-results"},
        partitions = Application.PARTITIONS,
        ownBroker = true,
        brokerProperties = "group.initial.rebalance.delay.ms=0")
final class FatalErrorsTest {

    private static final int TIMES = 3; // a client may try an older request after an error

    // Java's clients only log these, and try again.
    private static final Map<ApiKeys, Set<Errors>> LOGGED =
            Map.of(
                    ApiKeys.PRODUCE,
                    EnumSet.of(Errors.UNKNOWN_PRODUCER_ID),
                    ApiKeys.FETCH,
                    EnumSet.of(Errors.UNKNOWN_SERVER_ERROR),
                    ApiKeys.METADATA,
                    allBut(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.INVALID_TOPIC_EXCEPTION),
                    ApiKeys.HEARTBEAT,
                    allBut(Errors.FENCED_INSTANCE_ID),
                    ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                    allBut(Errors.TOPIC_AUTHORIZATION_FAILED));

    private static Set<Errors> allBut(Errors first, Errors... others) {
        return EnumSet.complementOf(EnumSet.of(first, others));
    }

    private static boolean isLogged(ApiKeys api, Errors error) {
        return LOGGED.getOrDefault(api, Set.of()).contains(error);
    }

    @BeforeAll
    static void fill(TestBroker broker) throws Exception {
        broker.send("orders", List.of(TestRecord.of("", "pen").inPartition(0)));
        try (var admin = new Clients(broker).admin()) {
            var start = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
            admin.alterConsumerGroupOffsets("orders", start).all().get();
        }
    }

    @Test
    void javasClientsThrowKafkasException(TestBroker broker) {
        PossibleRules possible = PossibleRules.of(broker);
        SoftAssertions all = new SoftAssertions();
        Set<ApiKeys> unsent = EnumSet.noneOf(ApiKeys.class);

        for (ApiKeys api : possible.errors().keySet()) {
            for (Errors error : possible.errors(api, false)) {
                String name = api.name + "-" + error.code();
                Fault fault =
                        broker.on(api.name).clientId(name).times(TIMES).respondWith(error.name());
                JavaCalls.Call call =
                        new JavaCalls(
                                        new JavaApplication(broker.bootstrapServers(), name),
                                        "orders")
                                .all(() -> isLogged(api, error) && fault.hits() > 0)
                                .get(api);
                if (call == null) {
                    unsent.add(api);
                } else {
                    check(broker, api, error, catchThrowable(call::run), all);
                }
                fault.remove();
            }
        }

        all.assertAll();
        assertThat(unsent)
                .containsExactlyInAnyOrder(
                        ApiKeys.API_VERSIONS,
                        ApiKeys.SASL_HANDSHAKE,
                        ApiKeys.ALTER_CONFIGS,
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        ApiKeys.ADD_OFFSETS_TO_TXN);
    }

    private static void check(
            TestBroker broker, ApiKeys api, Errors error, Throwable thrown, SoftAssertions all) {
        if (isLogged(api, error)) {
            all.assertThat(broker.running().call("GET", "/console/clients", ""))
                    .containsPattern(
                            "\"%s-%s\"[^}]*\"%s\"".formatted(api.name, error.code(), error.name()));
        } else {
            boolean isFenced =
                    error == Errors.INVALID_PRODUCER_EPOCH
                            && api != ApiKeys.PRODUCE
                            && api != ApiKeys.WRITE_TXN_MARKERS;
            all.assertThat(shows(thrown, isFenced ? Errors.PRODUCER_FENCED : error))
                    .as("%s with %s has ended with %s", api.name, error, thrown)
                    .isTrue();
        }
    }

    // For an error that it does not expect, the client has only a general exception.
    private static boolean shows(Throwable thrown, Errors error) {
        String word = "(?s).*\\b(%s|%s)\\b.*".formatted(error.name(), error.code());
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(one ->
                        one.getClass() == error.exception().getClass()
                                || String.valueOf(one.getMessage()).contains(error.message())
                                || String.valueOf(one.getMessage()).matches(word));
    }

    // Java's client of today sends neither of the two requests that add to a transaction.
    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"PRODUCE", "ADD_PARTITIONS_TO_TXN", "ADD_OFFSETS_TO_TXN"})
    void librdkafkaReportsTheErrorsCode(ApiKeys api, TestBroker broker) {
        LibrdkafkaApplication.assumeInstalled();

        assertThat(PossibleRules.of(broker).errors(api, false))
                .isNotEmpty()
                .allSatisfy(error -> {
                    String name = api.name + "-librdkafka-" + error.code();
                    broker.createTopic(name, 1);
                    broker.on(api.name).clientId(name).respondWith(error.name());
                    String code =
                            switch (error) {
                                case INVALID_PRODUCER_EPOCH, PRODUCER_FENCED -> "code=_FENCED,";
                                case TRANSACTION_ABORTABLE -> "code=INVALID_TXN_STATE,"; // older
                                default -> "val=" + error.code() + ",";
                            };

                    assertThat(
                                    new LibrdkafkaApplication(broker.bootstrapServers(), name)
                                            .output("copy", "orders", name, "classic", 1))
                            .anyMatch(line -> line.startsWith("restarting") && line.contains(code));
                });
    }
}
