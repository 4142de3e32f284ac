package proglog.loadbalance;

import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancer.CreateSubchannelArgs;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.ManagedChannel;
import io.grpc.SynchronizationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;

/// A channel for a balancer, with the last state and picker that it got.
final class FakeHelper extends LoadBalancer.Helper implements AutoCloseable {

    private final SynchronizationContext context =
            new SynchronizationContext((_, failure) -> {
                throw new AssertionError(failure);
            });
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    private final List<FakeSubchannel> made = new CopyOnWriteArrayList<>();
    private final AtomicInteger refreshes = new AtomicInteger();
    private volatile @Nullable SubchannelPicker picker; // by the balancer
    private volatile ConnectivityState state = ConnectivityState.IDLE; // by the balancer

    /// Runs `step` in the synchronization context.
    void run(Runnable step) {
        // While the timer's thread is in the context, that thread runs the step, and later.
        FutureTask<Boolean> task = new FutureTask<>(step, true);
        context.execute(task);
        var _ = Deadline.never().await(task);
    }

    /// The newest connection to the server at `address`.
    FakeSubchannel at(String address) {
        return made.stream()
                .filter(one -> one.toString().equals(address))
                .reduce((_, last) -> last)
                .orElseThrow();
    }

    /// The number of connections so far.
    int made() {
        return made.size();
    }

    int refreshes() {
        return refreshes.get();
    }

    ConnectivityState state() {
        return state;
    }

    /// The result of the last picker for `call`.
    PickResult pick(Call call) {
        return Objects.requireNonNull(picker).pickSubchannel(call);
    }

    /// The addresses that the next calls go to.
    List<String> picked(Call call, int times) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            all.add(String.valueOf(pick(call).getSubchannel()));
        }
        return all;
    }

    @Override
    public Subchannel createSubchannel(CreateSubchannelArgs args) {
        FakeSubchannel one =
                new FakeSubchannel(
                        Roles.address(args.getAddresses().getFirst()), args.getAddresses());
        made.add(one);
        return one;
    }

    @Override
    public void updateBalancingState(ConnectivityState now, SubchannelPicker next) {
        state = now;
        picker = next;
    }

    @Override
    public void refreshNameResolution() {
        refreshes.incrementAndGet();
    }

    @Override
    public SynchronizationContext getSynchronizationContext() {
        return context;
    }

    @Override
    public ScheduledExecutorService getScheduledExecutorService() {
        return timer;
    }

    @Override
    public ManagedChannel createOobChannel(EquivalentAddressGroup group, String authority) {
        throw new UnsupportedOperationException(authority);
    }

    @Override
    public String getAuthority() {
        return "a:1";
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
