package proglog.kafkatest;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/// Makes the broker's address a part of the key by which Spring caches its contexts. Otherwise a
/// class could get the context of another broker. Only Spring loads this class.
final class SpringAddress implements ContextCustomizerFactory {

    private record Customizer(Map<String, Object> properties) implements ContextCustomizer {

        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test broker", properties));
        }
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        WithTestBroker wanted =
                TestContextAnnotationUtils.findMergedAnnotation(testClass, WithTestBroker.class);
        if (wanted == null) {
            return null;
        }
        Map<String, Object> properties = new HashMap<>();
        for (String name : BrokerExtension.properties(wanted)) {
            Optional.ofNullable(System.getProperty(name))
                    .ifPresent(address -> properties.put(name, address));
        }
        return new Customizer(properties);
    }
}
