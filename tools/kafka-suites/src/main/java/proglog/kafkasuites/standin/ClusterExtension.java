package proglog.kafkasuites.standin;

import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.Type;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Starts `cluster` for a test with `@ClusterTest`, and passes it to the test.
record ClusterExtension(ClusterInstance cluster)
        implements ExecutionCondition, BeforeEachCallback, ParameterResolver {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return cluster.type() == Type.CO_KRAFT
                        && cluster.config().clusterTypes().contains(Type.KRAFT)
                ? ConditionEvaluationResult.disabled(Stage.DUPLICATE)
                : ConditionEvaluationResult.enabled(null);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (cluster.config().isAutoStart()) {
            cluster.start();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ClusterInstance.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster;
    }
}
