package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;

/// A command in flight, and the future of its result. Thread-safe.
record Proposal<R extends @Nullable Object>(
        Bytes command, CompletableFuture<R> result, JRaftErrors errors) implements Closure {

    /// Completes a committed command that has no result.
    void complete() {
        result.complete(null);
    }

    @Override
    public void run(Status status) {
        if (!status.isOk()) {
            result.completeExceptionally(errors.ofCommand(status));
        }
    }
}
