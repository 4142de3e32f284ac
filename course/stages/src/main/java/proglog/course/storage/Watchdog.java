package proglog.course.storage;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import proglog.course.Story;

/// Ends a check in which no call of the log begins or returns any more, and says where the log
/// stands. That is the bound of every wait in these checks. For many threads.
final class Watchdog implements InvocationInterceptor {

    private static final int PATIENCE_SECONDS = 10;

    private record Call(String name, History history) {}

    private final Map<Thread, Call> running = new ConcurrentHashMap<>();
    private final AtomicLong progress = new AtomicLong();

    <T> T watch(String name, History history, Callable<T> call) throws Exception {
        running.put(Thread.currentThread(), new Call(name, history));
        progress.incrementAndGet();
        try {
            return call.call();
        } finally {
            running.remove(Thread.currentThread());
            progress.incrementAndGet();
        }
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        FutureTask<Boolean> check = new FutureTask<>(() -> proceed(invocation));
        Thread thread = Thread.ofPlatform().daemon().name("check").start(check);
        try {
            await(check);
        } catch (ExecutionException e) {
            throw e.getCause() == null ? e : e.getCause();
        } finally {
            running.keySet().forEach(Thread::interrupt);
            thread.interrupt();
        }
    }

    private static boolean proceed(Invocation<@Nullable Void> invocation) throws Exception {
        try {
            invocation.proceed();
            return true;
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private void await(FutureTask<Boolean> check) throws ExecutionException, InterruptedException {
        long seen = -1;
        for (int idle = 0; idle < PATIENCE_SECONDS || isDebugged(); ) {
            try {
                check.get(1, SECONDS);
                return;
            } catch (TimeoutException _) {
                long now = progress.get();
                idle = now == seen ? idle + 1 : 1;
                seen = now;
            }
        }
        throw running.values().stream()
                .map(Watchdog::story)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the check itself is stuck"));
    }

    private static Story story(Call call) {
        History history = call.history().copy();
        history.say(
                "After %s seconds, %s is still running.".formatted(PATIENCE_SECONDS, call.name()));
        return Story.ofStall(
                "A call of the log does not return.",
                history.steps(),
                "Does a loop miss the end of the file, where read returns -1? Is every thread that"
                        + " waits woken, also after a failure?");
    }

    /// The innermost line of the reader's code, as the end of a sentence.
    static String place(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> frame.getClassName().startsWith("mylog."))
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst()
                .orElse("");
    }

    // A thread may stand at a breakpoint for as long as the reader likes.
    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.contains("jdwp"));
    }
}
