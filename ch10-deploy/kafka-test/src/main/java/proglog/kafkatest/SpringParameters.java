package proglog.kafkatest;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// What [BrokerExtension] needs of Spring. Only a test of Spring's loads this class.
final class SpringParameters {

    private SpringParameters() {}

    /// Whether Spring resolves `parameter` itself, as one with `@Autowired`.
    static boolean isAutowired(ParameterContext parameter, ExtensionContext context) {
        return new SpringExtension().supportsParameter(parameter, context);
    }

    /// The broker of the test's application context, which this call may load.
    static TestBroker broker(ExtensionContext context) {
        return SpringExtension.getApplicationContext(context).getBean(TestBroker.class);
    }
}
