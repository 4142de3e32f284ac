package proglog.kafkatest;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/// Does what [WithTestBroker] says. Thread-safe.
///
/// It starts the broker as a condition, because only conditions come before the callbacks in which
/// Spring and Quarkus start, in whichever order the annotations stand.
final class BrokerExtension
        implements ExecutionCondition, ParameterResolver, AfterEachCallback, AfterAllCallback {

    /// Where Spring Boot, tests that were written for `@EmbeddedKafka`, and Quarkus look.
    static final List<String> PROPERTIES =
            List.of(
                    "spring.kafka.bootstrap-servers",
                    "spring.embedded.kafka.brokers",
                    "kafka.bootstrap.servers");

    private static final Namespace NAMESPACE = Namespace.create(BrokerExtension.class);
    // They outlast JUnit, because Spring closes its clients only when the JVM exits.
    private static final Map<Map<String, String>, TestBroker> SHARED = new ConcurrentHashMap<>();

    /// JUnit would close a broker that it finds in its store.
    ///
    /// @param former the values of the system properties before the class
    private record Use(
            ExtensionContext owner,
            TestBroker broker,
            boolean isOwn,
            Map<String, Optional<String>> former) {}

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            AnnotationSupport.findAnnotation(context.getTestClass(), WithTestBroker.class)
                    .ifPresent(wanted ->
                            context.getStore(NAMESPACE).put(Use.class, begin(context, wanted)));
        }
        return ConditionEvaluationResult.enabled("the test broker runs");
    }

    private static Use begin(ExtensionContext context, WithTestBroker wanted) {
        Map<String, String> settings = settings(wanted.brokerProperties());
        TestBroker broker =
                wanted.ownBroker()
                        ? TestBroker.start(settings)
                        : SHARED.compute(
                                settings,
                                (same, was) ->
                                        was == null || was.isClosed()
                                                ? TestBroker.start(same)
                                                : was);
        for (String topic : wanted.topics()) {
            broker.createTopic(topic, wanted.partitions());
        }
        Map<String, Optional<String>> former = new HashMap<>();
        for (String name : properties(wanted)) {
            String was = System.setProperty(name, broker.bootstrapServers());
            former.putIfAbsent(name, Optional.ofNullable(was));
        }
        return new Use(context, broker, wanted.ownBroker(), former);
    }

    static List<String> properties(WithTestBroker wanted) {
        List<String> names = new ArrayList<>(PROPERTIES);
        if (!wanted.bootstrapServersProperty().isEmpty()) {
            names.add(wanted.bootstrapServersProperty());
        }
        return names;
    }

    private static Map<String, String> settings(String[] lines) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(String.join("\n", lines)));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        Map<String, String> settings = new HashMap<>();
        parsed.stringPropertyNames()
                .forEach(name -> settings.put(name, parsed.getProperty(name).strip()));
        return settings;
    }

    // A nested class finds the broker of the class around it.
    private static Use use(ExtensionContext context) {
        return Objects.requireNonNull(context.getStore(NAMESPACE).get(Use.class, Use.class));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestBroker.class;
    }

    @Override
    public TestBroker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return use(context).broker();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        use(context).broker().reset();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Use use = use(context);
        if (use.owner().getUniqueId().equals(context.getUniqueId())) {
            use.former()
                    .forEach((name, was) ->
                            was.ifPresentOrElse(
                                    value -> System.setProperty(name, value),
                                    () -> System.clearProperty(name)));
            if (use.isOwn()) {
                use.broker().close();
            }
        }
    }
}
