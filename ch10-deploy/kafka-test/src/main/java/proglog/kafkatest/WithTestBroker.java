package proglog.kafkatest;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Gives a test class a [TestBroker], as Spring's `@EmbeddedKafka` does, whose attributes these
/// are. With JUnit 5 or 6, its methods and its constructor may take the broker as a parameter.
/// Spring and Quarkus find its address by themselves.
///
/// Under Spring, with any runner, the broker is a bean that begins and ends with its application
/// context, and [#topics] and [#brokerProperties] may have placeholders.
///
/// After each test, the broker runs and has no fault rules. Its topics and groups stay.
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(BrokerExtension.class)
public @interface WithTestBroker {

    /// The topics that exist before the first test.
    String[] topics() default {};

    /// The number of partitions of each of those topics, and of a topic that is created on first
    /// use.
    int partitions() default 2;

    /// Kafka's broker settings, each as `name=value`.
    String[] brokerProperties() default {};

    /// A further system property that gets the broker's address.
    String bootstrapServersProperty() default "";

    /// Whether the class has a broker of its own, which ends with it. Otherwise classes that share
    /// an application context of Spring's share its broker. Without Spring, all classes with the
    /// same [#partitions] and [#brokerProperties] share one, which ends with the JVM.
    boolean ownBroker() default false;
}
