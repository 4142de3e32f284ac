package proglog.course;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// For `./learn mutate` and the profile `pit`. Each process that PIT starts for mutants finds the
/// tests by running them all. This extension skips their bodies during that search.
public final class SkipInDiscovery implements InvocationInterceptor {

    private final boolean isDiscovery =
            StackWalker.getInstance().walk(frames -> frames.anyMatch(SkipInDiscovery::searches));

    private static boolean searches(StackWalker.StackFrame frame) {
        return frame.getClassName().endsWith(".MutationTestMinion")
                && frame.getMethodName().equals("findTestsForTestClasses");
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> check,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        runOrSkip(check);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> check,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        runOrSkip(check);
    }

    private void runOrSkip(Invocation<@Nullable Void> check) throws Throwable {
        if (isDiscovery) {
            check.skip();
        } else {
            check.proceed();
        }
    }
}
