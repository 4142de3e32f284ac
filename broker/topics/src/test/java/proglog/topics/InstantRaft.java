package proglog.topics;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;

/// A Raft group of the node `a` alone, which applies each command as it is proposed. Thread-safe.
public final class InstantRaft {

    public final AtomicInteger proposals = new AtomicInteger();
    public final AtomicInteger barriers = new AtomicInteger();
    public volatile boolean leads = true;
    public volatile boolean isAvailable = true;

    private final Consumer<Bytes> machine;

    public InstantRaft(Consumer<Bytes> machine) {
        this.machine = machine;
    }

    public Consensus<?> consensus() {
        return (Consensus<?>)
                Proxy.newProxyInstance(
                        Consensus.class.getClassLoader(),
                        new Class<?>[] {Consensus.class},
                        (_, method, arguments) -> call(method.getName(), arguments));
    }

    private Object call(String method, Object[] arguments) {
        return switch (method) {
            case "leadership" -> new Leadership(1, Optional.empty(), leads);
            case "nodes" -> List.of(new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2"));
            case "barrier" -> commit(barriers, () -> {});
            case "propose" -> commit(proposals, () -> machine.accept((Bytes) arguments[1]));
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private synchronized CompletableFuture<?> commit(AtomicInteger count, Runnable effect) {
        if (!isAvailable) {
            return CompletableFuture.failedFuture(new LogUnavailableException("unavailable"));
        }
        count.incrementAndGet();
        effect.run();
        return CompletableFuture.completedFuture(null);
    }
}
