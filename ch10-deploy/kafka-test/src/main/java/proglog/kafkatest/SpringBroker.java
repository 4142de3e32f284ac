package proglog.kafkatest;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;

/// Does what [WithTestBroker] says in a test of Spring's, under any runner. The application context
/// owns the broker, which is one of its beans. Only Spring loads this class. Thread-safe.
final class SpringBroker implements ContextCustomizerFactory, TestExecutionListener {

    private static final String BEAN = "proglogTestBroker";

    /// A part of the key by which Spring caches a context.
    ///
    /// @param owner the class whose own broker this is
    private record Customizer(WithTestBroker annotation, Optional<Class<?>> owner)
            implements ContextCustomizer {

        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            var wanted =
                    new WantedBroker(annotation, context.getEnvironment()::resolvePlaceholders);
            var beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
            TestBroker broker = TestBroker.start(wanted.settings());
            try {
                // As the first bean, it is destroyed last, also if the context fails to start.
                beans.registerDisposableBean(BEAN, broker::close);
                beans.registerSingleton(BEAN, broker);
                wanted.createTopics(broker);
            } catch (RuntimeException failure) {
                broker.close();
                throw failure;
            }
            Map<String, String> addresses = wanted.addresses(broker);
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource(BEAN, new HashMap<>(addresses)));
            AddressProperties.set(merged.getTestClass(), addresses);
        }
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return customizer(testClass).orElse(null);
    }

    private static Optional<Customizer> customizer(Class<?> testClass) {
        return Optional.ofNullable(
                        TestContextAnnotationUtils.findMergedAnnotation(
                                testClass, WithTestBroker.class))
                .map(found ->
                        new Customizer(
                                found,
                                found.ownBroker()
                                        ? Optional.of(annotated(testClass))
                                        : Optional.empty()));
    }

    // A nested class has the broker of the class around it.
    private static Class<?> annotated(Class<?> testClass) {
        Class<?> around = testClass.getEnclosingClass();
        return around == null
                        || AnnotatedElementUtils.hasAnnotation(testClass, WithTestBroker.class)
                ? testClass
                : annotated(around);
    }

    // It loads no context: one that is closed stays closed.
    private static Optional<TestBroker> broker(TestContext test) {
        return customizer(test.getTestClass())
                .filter(unused -> test.hasApplicationContext())
                .map(unused -> test.getApplicationContext().getBean(BEAN, TestBroker.class));
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        Class<?> testClass = test.getTestClass();
        broker(test)
                .ifPresent(broker -> {
                    var annotation = customizer(testClass).orElseThrow().annotation();
                    AddressProperties.set(
                            testClass,
                            new WantedBroker(annotation, same -> same).addresses(broker));
                });
    }

    @Override
    public void afterTestMethod(TestContext test) {
        broker(test).ifPresent(TestBroker::reset);
    }

    @Override
    public void afterTestClass(TestContext test) {
        AddressProperties.clear(test.getTestClass());
        customizer(test.getTestClass())
                .flatMap(Customizer::owner)
                .filter(test.getTestClass()::equals)
                .ifPresent(owner -> test.markApplicationContextDirty(HierarchyMode.CURRENT_LEVEL));
    }
}
