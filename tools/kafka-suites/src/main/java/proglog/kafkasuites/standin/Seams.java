package proglog.kafkasuites.standin;

import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.none;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.scaffold.MethodGraph;
import net.bytebuddy.dynamic.scaffold.TypeValidation;
import net.bytebuddy.implementation.ExceptionMethod;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.implementation.MethodDelegation;
import net.bytebuddy.implementation.StubMethod;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.pool.TypePool;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.protocol.ApiKeys;

/// Rewrites the methods by which Kafka's tests start and reach their brokers. Not thread-safe.
public final class Seams {

    private static final String QUORUM = "kafka.server.QuorumTestHarness";
    private static final String SERVERS = "kafka.integration.KafkaServerTestHarness";
    private static final String UTILS = "kafka.utils.TestUtils$";
    private static final String REQUESTS = "kafka.server.BaseRequestTest";
    private static final String GROUPS = "kafka.server.GroupCoordinatorBaseRequestTest";
    private static final String JUNIT = "org.apache.kafka.common.test.junit.";

    private final ClassFileLocator jars = ClassFileLocator.ForClassLoader.ofSystemLoader();
    private final TypePool types = TypePool.Default.WithLazyResolution.of(jars);
    private final Map<String, DynamicType.Builder<?>> rewritten = new LinkedHashMap<>();

    private Seams() {}

    /// Writes the changed classes into `directory`. Fails if Kafka's jars lack one of the methods.
    public static void write(Path directory) throws IOException {
        Seams seams = new Seams();
        seams.list();
        for (DynamicType.Builder<?> type : seams.rewritten.values()) {
            try (DynamicType made = type.make(seams.types)) {
                made.saveIn(directory.toFile());
            }
        }
    }

    private void list() {
        // Nodes take the place of the brokers, and there is no controller.
        hook(JUNIT + "RaftClusterInvocationContext", "getAdditionalExtensions");
        hook(SERVERS, "createBrokerFromConfig");
        skip(QUORUM, "newKRaftQuorum");
        hook(QUORUM, "controllerServers");
        replace(
                QUORUM,
                "controllerServer",
                ExceptionMethod.throwing(NeedsInternals.class, "a controller"));

        // One internal partition replaces two topics.
        hook(UTILS, "createOffsetsTopicWithAdmin");
        replace(GROUPS, "createTransactionStateTopic", to("createOffsetsTopicWithAdmin"));

        // What these read from a broker's memory is asked for by a request.
        hook(SERVERS, "getTopicIds", "getTopicNames", "ensureConsistentKRaftMetadata");
        hook(UTILS, "waitUntilLeaderIsKnown", "awaitLeaderChange");
        replace("kafka.api.BaseAdminIntegrationTest", "$anonfun$setUp$4", to("hasAliveBroker"));
        replace(GROUPS, "getTopicIds", to("topicIds"));

        // Clients connect as the principal of their listener, and with versions that a node serves.
        hook(UTILS, "bootstrapServers");
        skip(REQUESTS, "anySocketServer");
        hook(REQUESTS, "connect");
        advise("org.apache.kafka.clients.ClientUtils", "createChannelBuilder", Secure.class);
        advise("org.apache.kafka.common.protocol.ApiKeys", "latestVersion", Served.class);

        // Two tests check a table of requests. They fail at the first that a node does not serve.
        advise("kafka.api.AuthorizerIntegrationTest", "sendRequests", ServedFirst.class);

        // These look for threads that Kafka's own code has leaked, and would find the nodes' pools.
        skip(JUNIT + "ClusterTestExtensions", "afterEach");
        skip(QUORUM + "$", "verifyNoUnexpectedThreads");
    }

    private void hook(String type, String... methods) {
        for (String method : methods) {
            replace(type, method, to(method));
        }
    }

    private void skip(String type, String... methods) {
        for (String method : methods) {
            replace(type, method, StubMethod.INSTANCE);
        }
    }

    private static Implementation to(String hook) {
        return MethodDelegation.withDefaultConfiguration().filter(named(hook)).to(Hooks.class);
    }

    private void replace(String type, String method, Implementation body) {
        rewritten.put(type, builder(type).method(find(type, method)).intercept(body));
    }

    private void advise(String type, String method, Class<?> advice) {
        rewritten.put(type, builder(type).visit(Advice.to(advice).on(find(type, method))));
    }

    private ElementMatcher<MethodDescription> find(String type, String method) {
        TypeDescription owner = types.describe(type).resolve();
        if (owner.getDeclaredMethods().filter(named(method)).isEmpty()) {
            throw new IllegalStateException("%s has no method %s".formatted(type, method));
        }
        return named(method).and(isDeclaredBy(owner));
    }

    private DynamicType.Builder<?> builder(String type) {
        return rewritten.computeIfAbsent(
                type,
                _ ->
                        new ByteBuddy()
                                .with(TypeValidation.DISABLED) // Scala's classes are not Java's
                                .ignore(none()) // Scala's closures are synthetic methods
                                .with(MethodGraph.Compiler.ForDeclaredMethods.INSTANCE)
                                .redefine(types.describe(type).resolve(), jars));
    }

    static final class Secure {

        private Secure() {}

        // Byte Buddy copies this body into the method, where the assignment changes the argument.
        @SuppressWarnings("UnusedVariable")
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) AbstractConfig config) {
            config = Hooks.secure(config);
        }
    }

    static final class Served {

        private Served() {}

        // Byte Buddy copies this body into the method, where the assignment changes the result.
        @SuppressWarnings("UnusedVariable")
        @Advice.OnMethodExit
        static void exit(@Advice.This ApiKeys api, @Advice.Return(readOnly = false) short latest) {
            latest = Hooks.latestVersion(api, latest);
        }
    }

    static final class ServedFirst {

        private ServedFirst() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) scala.collection.mutable.Map<ApiKeys, Object> table) {
            Hooks.putServedFirst(table);
        }
    }
}
