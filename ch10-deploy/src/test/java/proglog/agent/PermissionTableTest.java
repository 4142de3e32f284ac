package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;
import proglog.security.cli.CertsCommand;
import proglog.topics.access.Need;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.CancelRequest;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ListAccessRequest;
import proglog.topics.v1.RebalanceRequest;
import proglog.topics.v1.RuleLine;

/// The table of permissions has every request of a node, and all ports decide by it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PermissionTableTest {

    private static final String APP = "table-app";

    // A denial of these recommends a whole action, but they need only describe.
    private static final Set<Need> DESCRIBING =
            Set.of(
                    Need.SEE_TOPIC,
                    Need.SEE_EPOCHS,
                    Need.FIND_TOPIC_TO_DELETE,
                    Need.SEE_GROUP,
                    Need.SEE_TRANSACTION);

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        String certificates = agents.certificates().toString();
        assertThat(CertsCommand.commandLine().execute("client", APP, "--dir", certificates))
                .isZero();
        agents.start("a");
        Background.until(() -> agents.isReady("a"));
        root = agents.connect("root");
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    @AfterEach
    void removeRules() {
        var access = AccessGrpc.newBlockingStub(root.channel());
        List<RuleLine> all =
                access.listAccess(ListAccessRequest.getDefaultInstance()).getRulesList();
        if (!all.isEmpty()) {
            var _ =
                    access.changeRules(
                            ChangeRulesRequest.newBuilder()
                                    .setRemoves(true)
                                    .addAllRules(all)
                                    .build());
        }
    }

    private void store(String principal, String... rules) {
        var request = ChangeRulesRequest.newBuilder();
        for (String rule : rules) {
            String[] words = rule.split(" ", 2);
            request.addRulesBuilder()
                    .setPrincipal(principal)
                    .setObject(words[0])
                    .setAction(words[1]);
        }
        var _ = AccessGrpc.newBlockingStub(root.channel()).changeRules(request.build());
    }

    private static List<String> listed(Predicate<String> isOfPort) {
        return Stream.of(Need.values())
                .flatMap(need -> need.requests().stream())
                .filter(isOfPort)
                .distinct()
                .toList();
    }

    // No port lists what it serves, and none should for the sake of a test.
    private static Object inside(Object owner, String... fields)
            throws ReflectiveOperationException {
        Object found = owner;
        for (String name : fields) {
            Field field = found.getClass().getDeclaredField(name);
            field.setAccessible(true);
            found = field.get(found);
        }
        return found;
    }

    private List<ApiVersion> served() throws Exception {
        try (RawKafka client = kafka.raw("a", Optional.of("root"))) {
            var response = client.call(new ApiVersionsRequestData(), 0).data();
            return List.copyOf(((ApiVersionsResponseData) response).apiKeys());
        }
    }

    @Test
    void hasEveryRequestOfKafkasPort() throws Exception {
        Stream<String> served = served().stream().map(one -> ApiKeys.forId(one.apiKey()).name);

        assertThat(listed(request -> !request.contains("/")))
                .hasSameElementsAs(Stream.concat(served, Stream.of("SaslAuthenticate")).toList());
    }

    @Test
    void hasEveryGrpcMethod() throws Exception {
        List<String> served =
                ((Server) inside(agents.agent("a"), "server", "server"))
                        .getServices().stream()
                                .flatMap(service ->
                                        service.getServiceDescriptor().getMethods().stream())
                                .map(MethodDescriptor::getFullMethodName)
                                .toList();

        assertThat(listed(request -> request.contains("/") && !request.contains(":")))
                .hasSameElementsAs(served);
    }

    @Test
    void hasEveryHttpRoute() throws Exception {
        List<String> served = new ArrayList<>();
        ((Map<?, ?>) inside(agents.agent("a"), "admin", "routes", "byPath"))
                .forEach((path, handlers) ->
                        ((Map<?, ?>) handlers)
                                .keySet().stream()
                                        .filter(method ->
                                                !Set.of("HEAD", "OPTIONS").contains(method))
                                        .forEach(method -> served.add(method + ":" + path)));

        assertThat(listed(request -> request.contains(":")))
                .map(route -> route.replace("*/", ""))
                .containsAll(served);
    }

    private List<String> denials(ApiVersion api) throws Exception {
        try (LoggedLines audit = LoggedLines.of("proglog.audit");
                RawKafka client = kafka.raw("a", Optional.of(APP))) {
            ApiKeys key = ApiKeys.forId(api.apiKey());
            // Later versions have only topic ids, and an unknown id fails before the ACL is asked.
            short version =
                    switch (key) {
                        case PRODUCE, FETCH -> 12;
                        case OFFSET_COMMIT, OFFSET_FETCH -> 9;
                        default -> api.maxVersion();
                    };
            var _ = client.call(FilledRequests.of(key, version), version);
            return audit.lines().stream()
                    .filter(line -> line.contains("denied subject=\"" + APP))
                    .toList();
        }
    }

    private static String rule(Need need) {
        return need.object("a").replace("<topic>", "a")
                + " "
                + (DESCRIBING.contains(need) ? "describe" : need.word());
    }

    // Kafka's handlers name their rows, so only a request shows that they name the right ones.
    @Test
    void aKafkaRequestIsDeniedWithoutItsRowsAndNeedsNoOthers() throws Exception {
        Set<ApiKeys> lists = Set.of(ApiKeys.LIST_GROUPS, ApiKeys.LIST_TRANSACTIONS);
        SoftAssertions softly = new SoftAssertions();
        for (ApiVersion api : served()) {
            ApiKeys key = ApiKeys.forId(api.apiKey());
            List<Need> rows =
                    Stream.of(Need.values())
                            .filter(need -> need.requests().contains(key.name))
                            .toList();
            if (rows.contains(Need.NOTHING) || lists.contains(key)) {
                softly.assertThat(denials(api)).as(key.name).isEmpty();
            } else {
                softly.assertThat(denials(api)).as(key.name + " without rules").isNotEmpty();
                store(APP, rows.stream().map(PermissionTableTest::rule).toArray(String[]::new));
                softly.assertThat(denials(api)).as(key.name + " with its rows").isEmpty();
                removeRules();
            }
        }
        softly.assertAll();
    }

    @Test
    void aDenialOfDeleteStopsOnlyDeletion() throws Exception {
        root.logs().create("prod-orders").append(Message.of("x"));
        store(APP, "logs/* manage", "groups/* manage");
        store("User:*", "logs/prod-* deny delete", "groups/prod-* deny delete");

        for (String name : List.of("root", APP)) {
            try (Proglog operator = agents.connect(name);
                    Admin admin = kafka.admin(name)) {
                String topic = "prod-" + name;
                operator.logs().create(topic);
                operator.logs().create(topic + ":1");
                assertThat(
                                operator.logs()
                                        .configure(topic, Map.of("retention.ms", "604800000"))
                                        .getSettingsMap())
                        .containsEntry("retention.ms", "604800000");
                var balancer = BalancerGrpc.newBlockingStub(operator.channel());
                var _ = balancer.rebalance(RebalanceRequest.getDefaultInstance());
                var _ = balancer.cancel(CancelRequest.getDefaultInstance());

                assertThatThrownBy(() -> operator.logs().delete(topic))
                        .isInstanceOf(NotPermittedException.class)
                        .hasMessageContaining(name + " is not permitted to delete logs/" + topic);
                assertThatThrownBy(() -> operator.logs().trim("prod-orders", 1))
                        .isInstanceOf(NotPermittedException.class);
                assertThatThrownBy(admin.deleteTopics(List.of(topic)).all()::get)
                        .hasCauseInstanceOf(TopicAuthorizationException.class);
            }
        }
    }

    @Test
    void oneOperationIsEnoughOverGrpcToo() throws Exception {
        store(APP, "logs/made create");
        try (Proglog app = agents.connect(APP)) {
            assertThat(app.logs().create("made", Retention.getDefaultInstance()).name())
                    .isEqualTo("made");

            assertThatThrownBy(() -> app.logs().create("made:1"))
                    .hasMessageContaining("is not permitted to alter logs/made");
            assertThatThrownBy(() -> app.logs().configure("made", Map.of("retention.ms", "1")))
                    .hasMessageContaining("is not permitted to alter-configs logs/made");
        }
    }

    @Test
    void aDenialOfReadOrOfTheSettingsLeavesATopicInSight() throws Exception {
        root.logs()
                .create("pay", Retention.getDefaultInstance(), 1, Map.of("retention.ms", "4711"));
        store(APP, "logs/pay all", "logs/pay deny read");
        assertThat(https("/console/topics/pay").body()).contains("4711");
        assertThat(https("/console/topics/pay/records").statusCode()).isEqualTo(403);

        store(APP, "logs/pay deny describe-configs");

        assertThat(https("/console/topics/pay").body())
                .contains("\"name\":\"pay\"", "\"settings\":[]");
        try (Proglog app = agents.connect(APP)) {
            assertThat(app.logs().describe("pay").getSettingsMap()).isEmpty();
            assertThat(app.log("pay").append(Message.of("x"))).isZero();
        }
    }

    private HttpResponse<String> https(String path) throws Exception {
        int port = agents.agent("a").adminAddress().getPort();
        try (HttpClient client = PemClient.in(agents.certificates(), Optional.of(APP))) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path)).build(),
                    BodyHandlers.ofString());
        }
    }
}
