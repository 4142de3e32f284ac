package proglog.grpc.cli;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.Background;

/// A channel that has only a state, which a test sets. For many threads.
final class SettableChannel extends ManagedChannel {

    volatile ConnectivityState state = ConnectivityState.READY; // written by the test
    private final AtomicInteger checks = new AtomicInteger();

    /// Waits until the state has been read `count` more times.
    void awaitChecks(int count) {
        int enough = checks.get() + count;
        Background.until(() -> checks.get() >= enough);
    }

    @Override
    public ConnectivityState getState(boolean connects) {
        checks.incrementAndGet();
        return state;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        throw new UnsupportedOperationException("this channel leads nowhere");
    }

    @Override
    public String authority() {
        return "nowhere";
    }

    @Override
    public ManagedChannel shutdown() {
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        return this;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
