package proglog.course;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// For `./learn mutate`. Each process that PIT starts for mutants finds the checks by running them
/// all. This extension skips their bodies during that search.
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
        if (isDiscovery) {
            check.skip();
        } else {
            check.proceed();
        }
    }
}
