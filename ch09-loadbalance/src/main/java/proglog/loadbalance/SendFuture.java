package proglog.loadbalance;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The future of a send, or one that depends on it. A callback that waits for it holds up no other
/// result. Thread-safe.
sealed class SendFuture<T> extends CompletableFuture<T> permits PendingSend.Result {

    @Override
    public T get() throws InterruptedException, ExecutionException {
        beforeWaiting();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        beforeWaiting();
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        beforeWaiting();
        return super.join();
    }

    private void beforeWaiting() {
        if (!isDone()) {
            CallbackRunner.beforeWaiting();
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new SendFuture<>();
    }
}
