package proglog.kafka.produce;

import java.util.concurrent.CompletableFuture;
import proglog.Appender;
import proglog.OffsetRange;
import proglog.kafka.network.Connection;

/// An append that ends when the test completes `result`.
public record PendingAppend(CompletableFuture<OffsetRange> result) implements Appender.Begun {

    /// Adds this append to the [AppendsInFlight] of `connection`, on that connection's thread.
    public void begin(Connection connection, Object partition, Runnable finish) {
        AppendsInFlight.on(connection).afterCommit(partition, this, finish);
    }

    @Override
    public OffsetRange await() {
        return result.join();
    }

    @Override
    public void whenDone(Runnable action) {
        var _ = result.whenComplete((_, _) -> action.run());
    }
}
