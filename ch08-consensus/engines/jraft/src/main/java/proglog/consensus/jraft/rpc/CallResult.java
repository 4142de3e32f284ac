package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// How a call to another node has ended: with its response, or with a failure. Immutable.
public record CallResult(@Nullable Object response, @Nullable Throwable failure) {

    static CallResult of(Object response) {
        return new CallResult(response, null);
    }

    static CallResult failed(Throwable failure) {
        return new CallResult(null, failure);
    }

    /// Whether the other node has stored all that it was sent.
    boolean isStored() {
        return response instanceof AppendEntriesResponse append && append.getSuccess();
    }

    /// Calls `callback` on this thread.
    void pass(InvokeCallback callback) {
        callback.complete(response, failure);
    }

    /// Calls `callback` on its own executor, if it has one.
    void passOn(InvokeCallback callback) {
        Executor executor = callback.executor() == null ? Runnable::run : callback.executor();
        try {
            executor.execute(() -> pass(callback));
        } catch (RejectedExecutionException _) {
            // The node stops. The callback takes locks that this thread may wait for.
            Thread.startVirtualThread(() -> pass(callback));
        }
    }
}
