package proglog.cli.remote;

import io.grpc.Channel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.ConfirmedOffsets;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.grpc.cli.LogConnection;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.Producer;
import proglog.loadbalance.Proglog;

/// The connection to a cluster, by chapter 9's client, which finds the leader and retries.
/// Thread-safe.
///
/// @param client of the log that the command is about
/// @param cluster of the default log, which has the connections
public record ClusterConnection(Proglog client, Proglog cluster) implements LogConnection {

    ClusterConnection(Proglog cluster) {
        this(cluster, cluster);
    }

    /// The same connection for the log `name`, whose values are envelopes, and whose offsets
    /// include uncommitted records. Closes this one if that fails.
    ClusterConnection named(String name) {
        try {
            return new ClusterConnection(cluster.log(name).readUncommitted().envelopes(), cluster);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /// While the command waits, its notices say how many partitions of `log`'s topic have a leader.
    void watch(String log) {
        WaitNotice.explainBy(new ClusterDiagnosis(cluster.channel(), Optional.of(log))::find);
    }

    @Override
    public Channel channel() {
        return client.channel();
    }

    @Override
    public CommitLog log() {
        return client.log();
    }

    @Override
    public OffsetRange offsets() {
        return ConfirmedOffsets.of(log(), Deadline.never());
    }

    @Override
    public Sender sender() {
        Producer producer = client.producer();
        return values -> List.of(send(producer, values));
    }

    // Alone, a value that is rejected gets a message of its own.
    private static CompletableFuture<OffsetRange> send(Producer producer, List<Bytes> values) {
        return values.size() == 1
                ? producer.send(values.getFirst())
                        .thenApply(offset -> new OffsetRange(offset, offset + 1))
                : producer.sendAll(values);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
