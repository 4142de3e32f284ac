package proglog.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Where a server handles its calls: on a virtual thread for each of them, or on the event loop
/// that reads them. Thread-safe.
final class CallThreads implements Executor, ServerCallExecutorSupplier {

    private final EventLoopGroup loops;
    private final Predicate<String> isDirect;
    private final Executor threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("call-", 0).factory());

    /// @param isDirect whether the event loop handles a method, by its full name
    CallThreads(EventLoopGroup loops, Predicate<String> isDirect) {
        this.loops = loops;
        this.isDirect = isDirect;
    }

    /// Runs `task` on a new virtual thread.
    ///
    /// An event loop starts the thread after all that it has read: gRPC handles each part of a
    /// request in turn, and a thread that starts with the first part would end before the next one
    /// is decoded.
    @Override
    public void execute(Runnable task) {
        for (EventExecutor loop : loops) {
            if (loop.inEventLoop()) {
                try {
                    loop.execute(() -> threads.execute(task));
                    return;
                } catch (RejectedExecutionException _) {
                    break; // the server stops
                }
            }
        }
        threads.execute(task);
    }

    // gRPC uses the server's executor where this has none.
    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        return isDirect.test(call.getMethodDescriptor().getFullMethodName()) ? Runnable::run : null;
    }
}
