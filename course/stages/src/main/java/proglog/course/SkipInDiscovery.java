package proglog.course;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/// For `./learn mutate` and the profile `pit`. Each process that PIT starts for mutants finds the
/// tests by running them all. During that search, this extension aborts each test before its
/// fixture is built. PIT would not find a test that is disabled instead.
public final class SkipInDiscovery implements TestInstancePreConstructCallback, BeforeEachCallback {

    private final boolean isDiscovery =
            StackWalker.getInstance().walk(frames -> frames.anyMatch(SkipInDiscovery::searches));

    private static boolean searches(StackWalker.StackFrame frame) {
        return frame.getClassName().endsWith(".MutationTestMinion")
                && frame.getMethodName().equals("findTestsForTestClasses");
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext factory, ExtensionContext context) {
        abortInDiscovery(context);
    }

    // This is the earliest moment for tests that share their instance.
    @Override
    public void beforeEach(ExtensionContext context) {
        abortInDiscovery(context);
    }

    // A factory has to run, because its tests do not exist before that.
    private void abortInDiscovery(ExtensionContext context) {
        Assumptions.assumeFalse(
                isDiscovery
                        && context.getTestMethod()
                                .filter(test -> !test.isAnnotationPresent(TestFactory.class))
                                .isPresent());
    }
}
