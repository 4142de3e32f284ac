package proglog.bench.compare.others;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import proglog.bench.compare.events.EventClients;

/// A system that stores records on three nodes, in one configuration, with its own client. Many
/// threads may append at once; the rest is for one thread.
public interface ComparedSystem extends AutoCloseable {

    /// Its name, settings and durability.
    SystemInfo info();

    /// Appends `values` for `time`, without waiting for each response. Returns the number of
    /// acknowledged records per second.
    double batchedRate(Supplier<byte[]> values, Duration time)
            throws IOException, InterruptedException;

    /// Appends `value`, and retries while there is no leader.
    void append(byte[] value) throws IOException, InterruptedException;

    /// The same through the client that [#batchedRate] uses, where that makes a difference.
    default void send(byte[] value) throws IOException, InterruptedException {
        append(value);
    }

    /// Reads from the first record for `time`, or until the end. Returns the number of records per
    /// second.
    double readRate(Duration time) throws IOException, InterruptedException;

    /// How long a third consumer takes to get its share of a group's partitions; empty without
    /// groups.
    default OptionalDouble rebalanceSeconds() throws IOException, InterruptedException {
        return OptionalDouble.empty();
    }

    /// Its clients for the loads of JSON events; empty unless Kafka's client calls it.
    default Optional<EventClients> events() {
        return Optional.empty();
    }

    /// Kills the leader with SIGKILL.
    void killLeader() throws IOException, InterruptedException;

    /// Restarts the killed process; returns when it is in sync.
    void restoreKilled() throws IOException, InterruptedException;

    /// The process ids of its nodes.
    List<Long> processes();

    @Override
    void close();
}
