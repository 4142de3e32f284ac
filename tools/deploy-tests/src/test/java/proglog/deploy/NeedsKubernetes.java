package proglog.deploy;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A test that runs Kubernetes. It is skipped unless the user is root and has its programs, or what
/// installs them; it fails when the environment says `REQUIRE_KUBERNETES=true`.
@NeedsEngine
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsKubernetes.Condition.class)
@interface NeedsKubernetes {

    /// Looks for the programs.
    final class Condition implements ExecutionCondition {

        private static final List<String> COMMAND =
                List.of(
                        "bash",
                        "-c",
                        "[ $(id -u) = 0 ] && { [ -x %s/target/kubernetes/bin/kubelet ] || command -v micromamba mamba conda; }"
                                .formatted(Repository.ROOT));

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if ("true".equals(System.getenv("REQUIRE_KUBERNETES"))
                    || Program.tryToRun(COMMAND, Map.of()).exitCode() == 0) {
                return ConditionEvaluationResult.enabled("Kubernetes can be started");
            }
            return ConditionEvaluationResult.disabled(
                    "needs root, and micromamba, mamba or conda to install Kubernetes");
        }
    }
}
