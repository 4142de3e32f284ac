package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// When a class's broker begins and ends. The nested classes run only by [#run].
@Tag("seconds")
final class BrokerExtensionTest {

    private static final String PROPERTY = "kafka.bootstrap.servers";
    private static final List<String> SEEN = new CopyOnWriteArrayList<>();

    static final class Application implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            SEEN.add(System.getProperty(PROPERTY, "none"));
        }
    }

    static final class Skip implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            SEEN.add(System.getProperty(PROPERTY, "none"));
            return ConditionEvaluationResult.disabled("always");
        }
    }

    abstract static class Sample {
        @Test
        void runs(TestBroker broker) {
            assertThat(SEEN).containsExactly(broker.bootstrapServers());
        }
    }

    @ExtendWith(Application.class)
    @WithTestBroker(ownBroker = true)
    static final class AfterAnApplication extends Sample {}

    @WithTestBroker(ownBroker = true)
    @ExtendWith(Skip.class)
    static final class Skipped extends Sample {}

    @WithTestBroker(ownBroker = true)
    @ExtendWith({Application.class, Skip.class})
    static final class SkippedApplication extends Sample {}

    @WithTestBroker(ownBroker = true, topics = "no name", bootstrapServersProperty = "shop.kafka")
    static final class WithAWrongTopic extends Sample {}

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    // Returns the number of failures.
    private static long run(Class<?> sample) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(sample))
                                .build(),
                        summary);
        assertThat(System.getProperty(PROPERTY)).isNull();
        return summary.getSummary().getTotalFailureCount();
    }

    private static void assertHasEnded() {
        assertThat(SEEN).singleElement().asString().startsWith("localhost:");
        assertThatIllegalArgumentException().isThrownBy(() -> TestBroker.at(SEEN.get(0)));
    }

    @Test
    void anApplicationThatStartsFirstFindsTheBroker() {
        assertThat(run(AfterAnApplication.class)).isZero();
        assertHasEnded();
    }

    @Test
    void aSkippedClassStartsNoBroker() {
        assertThat(run(Skipped.class)).isZero();
        assertThat(SEEN).containsExactly("none");
    }

    @Test
    void aBrokerThatHadToStartEarlyEndsWithItsSkippedClass() {
        assertThat(run(SkippedApplication.class)).isZero();
        assertHasEnded();
    }

    @Test
    void aClassThatFailsToStartLeavesNoAddress() {
        assertThat(run(WithAWrongTopic.class)).isOne();
        assertThat(System.getProperty("shop.kafka")).isNull();
    }

    @Test
    void classesMayEndInAnyOrder() {
        AddressProperties.set(Skipped.class, Map.of(PROPERTY, "first"));
        AddressProperties.set(Sample.class, Map.of(PROPERTY, "second"));

        AddressProperties.clear(Skipped.class);
        assertThat(System.getProperty(PROPERTY)).isEqualTo("second");
        AddressProperties.clear(Sample.class);
        assertThat(System.getProperty(PROPERTY)).isNull();
    }
}
