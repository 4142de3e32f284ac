package proglog.course;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Makes a run of many tests, by Maven or an IDE, follow the reader's road. `./learn` lists the
/// stages' test classes in the project's `junit-platform.properties`, in four parts:
///
/// - `behind` the reader: these always run.
/// - On the reader's `detour`, and `ahead` on the road: each part runs up to its first stage that
///   fails. So a reader moves on without `./learn`, too.
/// - `aside`: these run only in a run without other stages.
///
/// A class that is run alone is never skipped, and neither is a class that is not listed.
public final class RoadOrder
        implements ClassOrderer, ExecutionCondition, TestWatcher, AfterAllCallback {

    private static final String BEHIND = "behind";
    private static final String ASIDE = "aside";
    private static final List<String> PARTS = List.of(BEHIND, "detour", "ahead", ASIDE);

    @Override
    public void orderClasses(ClassOrdererContext context) {
        List<String> order =
                PARTS.stream()
                        .flatMap(part -> tests(part, context::getConfigurationParameter).stream())
                        .toList();
        context.getClassDescriptors()
                .sort(
                        Comparator.comparingInt(
                                test -> order.indexOf(test.getTestClass().getSimpleName())));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return part(context)
                .filter(_ -> context.getTestMethod().isEmpty())
                .map(part -> reasonsToSkip(context).get(part, String.class))
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("reached"));
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        String reason =
                "not reached yet: %s comes first"
                        .formatted(context.getRequiredTestClass().getSimpleName());
        part(context)
                .filter(part -> !part.equals(BEHIND))
                .ifPresent(part -> reasonsToSkip(context).put(part, reason));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException().ifPresent(cause -> testFailed(context, cause));
        if (part(context).filter(part -> !part.equals(ASIDE)).isPresent()) {
            reasonsToSkip(context)
                    .put(
                            ASIDE,
                            "skipped, or not on your road; run it alone, or begin it with ./learn"
                                    + " start");
        }
    }

    private static Optional<String> part(ExtensionContext context) {
        return context.getTestClass()
                .map(Class::getSimpleName)
                .flatMap(test ->
                        PARTS.stream()
                                .filter(part ->
                                        tests(part, context::getConfigurationParameter)
                                                .contains(test))
                                .findFirst());
    }

    private static List<String> tests(String part, Function<String, Optional<String>> settings) {
        return List.of(settings.apply("proglog.stages." + part).orElse("").split(" ", -1));
    }

    private static ExtensionContext.Store reasonsToSkip(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(RoadOrder.class));
    }
}
