package proglog.kafkatest;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/// Does what [WithTestBroker] says in JUnit. In a test of Spring's it only passes on the broker of
/// [SpringBroker]. Thread-safe.
final class BrokerExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                BeforeEachCallback,
                ParameterResolver,
                AfterEachCallback,
                AfterAllCallback {

    private static final Namespace NAMESPACE = Namespace.create(BrokerExtension.class);
    private static final String SPRING =
            "org.springframework.test.context.junit.jupiter.SpringExtension";

    // They outlast JUnit, because Quarkus closes its clients only when the JVM exits.
    private static final Map<Map<String, String>, TestBroker> SHARED = new ConcurrentHashMap<>();

    /// A class's use of a broker. JUnit closes it with the class's store, even if the class is
    /// skipped or fails to start. Before 5.13, it closes only a `CloseableResource`.
    @SuppressWarnings("deprecation")
    private static final class Use implements AutoCloseable, Store.CloseableResource {

        private final ExtensionContext owner;
        private final WantedBroker wanted;
        private @Nullable TestBroker broker; // guarded by this

        Use(ExtensionContext owner, WithTestBroker annotation) {
            this.owner = owner;
            this.wanted = new WantedBroker(annotation, same -> same);
        }

        synchronized TestBroker broker() {
            if (broker == null) {
                broker = wanted.annotation().ownBroker() ? start() : shared();
                wanted.createTopics(broker);
                AddressProperties.set(owner.getRequiredTestClass(), wanted.addresses(broker));
            }
            return broker;
        }

        private TestBroker start() {
            return TestBroker.start(wanted.settings());
        }

        // Quarkus starts its application once, so its classes share a broker whatever their
        // `partitions` are.
        private TestBroker shared() {
            boolean isQuarkus = hasExtension(owner, one -> one.getName().startsWith("io.quarkus."));
            return SHARED.compute(
                    isQuarkus ? wanted.brokerProperties() : wanted.settings(),
                    (key, was) -> was == null || was.isClosed() ? start() : was.revived());
        }

        @Override
        public synchronized void close() {
            AddressProperties.clear(owner.getRequiredTestClass());
            if (broker != null && wanted.annotation().ownBroker()) {
                broker.close();
            }
        }
    }

    // Only a condition comes before the test's instance, and before the `beforeAll` in which
    // another extension starts the application. But a class that a later condition may skip can
    // wait, unless it has such an extension.
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()
                && (!hasOther(context, ExecutionCondition.class)
                        || hasOther(context, BeforeAllCallback.class))) {
            beforeAll(context);
        }
        return ConditionEvaluationResult.enabled("the test broker skips no test");
    }

    private static boolean hasOther(ExtensionContext context, Class<?> kind) {
        return hasExtension(
                context, one -> one != BrokerExtension.class && kind.isAssignableFrom(one));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (!isSpring(context)) {
            broker(context);
        }
    }

    private static boolean isSpring(ExtensionContext context) {
        return hasExtension(
                context,
                one ->
                        Stream.<Class<?>>iterate(one, type -> type != null, Class::getSuperclass)
                                .anyMatch(type -> type.getName().equals(SPRING)));
    }

    // A nested class has the extensions of the classes around it.
    private static boolean hasExtension(ExtensionContext context, Predicate<Class<?>> isWanted) {
        return context.getTestClass().stream()
                        .flatMap(BrokerExtension::extensions)
                        .anyMatch(isWanted)
                || context.getParent().filter(parent -> hasExtension(parent, isWanted)).isPresent();
    }

    private static Stream<Class<?>> extensions(Class<?> testClass) {
        return Stream.concat(
                AnnotationSupport.findRepeatableAnnotations(testClass, ExtendWith.class).stream()
                        .flatMap(one -> Stream.of(one.value())),
                AnnotationSupport.findAnnotatedFields(testClass, RegisterExtension.class).stream()
                        .map(Field::getType));
    }

    // The nearest class with the annotation has the broker.
    private static TestBroker broker(ExtensionContext context) {
        Optional<WithTestBroker> annotation =
                context.getTestMethod().isPresent()
                        ? Optional.empty()
                        : AnnotationSupport.findAnnotation(
                                context.getTestClass(), WithTestBroker.class);
        if (annotation.isEmpty()) {
            return broker(context.getParent().orElseThrow());
        }
        Store store = context.getStore(NAMESPACE);
        Use use = store.get(context.getRequiredTestClass(), Use.class);
        if (use == null) {
            use = new Use(context, annotation.get());
            store.put(context.getRequiredTestClass(), use);
        }
        return use.broker();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestBroker.class
                && !(isSpring(context) && SpringParameters.isAutowired(parameter, context));
    }

    @Override
    public TestBroker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return isSpring(context) ? SpringParameters.broker(context) : broker(context);
    }

    // A Spring test may have turned off the listener of `SpringBroker`, and may close its context
    // before `afterEach`.
    @Override
    public void beforeEach(ExtensionContext context) {
        TestBroker broker = isSpring(context) ? SpringParameters.broker(context) : broker(context);
        context.getStore(NAMESPACE).put(Runnable.class, (Runnable) broker::reset);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Optional.ofNullable(context.getStore(NAMESPACE).remove(Runnable.class, Runnable.class))
                .ifPresent(Runnable::run);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        AddressProperties.clear(context.getRequiredTestClass());
    }
}
