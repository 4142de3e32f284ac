package proglog.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import picocli.CommandLine.Option;
import proglog.LogCursor;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.grpc.ConsumeCommand;
import proglog.grpc.ConsumeOptions;
import proglog.grpc.Terminal;
import proglog.loadbalance.Consumer;
import proglog.named.NamedLogs;

/// `proglog consume` for topics and partitions, and with `--name` for a consumer whose offset the
/// cluster stores.
final class TopicConsumeCommand extends ConsumeCommand {

    /// Spelled as in Kafka.
    enum IsolationLevel {
        read_uncommitted,
        read_committed
    }

    @Option(
            names = "--name",
            paramLabel = "<name>",
            description =
                    "Continue where the last consumer of this name stopped: the cluster stores the"
                            + " position. After a crash the last records may be printed again.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--isolation-level",
            paramLabel = "read_uncommitted|read_committed",
            description =
                    "With read_committed, skip the records of aborted transactions, and stop or"
                            + " wait at the first open one. Default: read_uncommitted.")
    private IsolationLevel isolation = IsolationLevel.read_uncommitted;

    private final LogOptions server;

    TopicConsumeCommand(LogOptions server, Terminal terminal) {
        super(server, terminal);
        this.server = server;
    }

    @Override
    protected void print(ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        if (server.log().isPresent()) {
            options.showAs(NamedLogs::opened);
        }
        if (name.isPresent() && options.hasStart()) {
            throw new IllegalArgumentException(
                    "--name, --from, --since and --tail all set the start: use only one");
        }
        if (server.topic().isPresent()) {
            try (ClusterConnection cluster = server.cluster()) {
                new TopicPrinter(cluster.cluster(), server.topic().get(), name, options)
                        .print(readsCommitted(), out);
            }
        } else if (name.isPresent()) {
            resume(name.get(), options, out);
        } else if (server.log().isPresent()
                && (options.lastRecords().isPresent() || readsCommitted())) {
            printPartition(options, out);
        } else {
            super.print(options, out);
        }
    }

    private boolean readsCommitted() {
        return isolation == IsolationLevel.read_committed;
    }

    // The default log has no transactions.
    private ClusterConnection view(ClusterConnection cluster) {
        return server.log()
                .filter(_ -> readsCommitted())
                .map(log -> cluster.cluster().log(log).readCommitted().envelopes())
                .map(client -> new ClusterConnection(client, cluster.cluster()))
                .orElse(cluster);
    }

    private void printPartition(ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        try (ClusterConnection cluster = server.cluster()) {
            ClusterConnection view = view(cluster);
            OffsetRange there = view.offsets();
            long first =
                    options.lastRecords().isPresent()
                            ? Tail.start(
                                    view.client()::consumer, there, options.lastRecords().get())
                            : options.first(cluster.log(), cluster.offsets());
            try (LogCursor consumer = view.log().follow(first)) {
                options.print(consumer, first, there, out, () -> {});
            }
        }
    }

    private void resume(String saved, ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        try (ClusterConnection cluster = server.cluster();
                ClusterConnection view = view(cluster);
                Consumer consumer = view.client().consumer(saved)) {
            OffsetRange readable = view.offsets();
            // The end is later than the position, which cannot be ahead.
            OffsetRange there = new OffsetRange(readable.first(), cluster.offsets().next());
            if (!LostPositionException.isInside(consumer.position(), there)) {
                throw new OffsetOutOfRangeException(consumer.position(), there);
            }
            options.print(consumer, consumer.position(), readable, out, consumer::save);
        } catch (OffsetOutOfRangeException outside) {
            throw LostPositionException.saved(server.log(), saved, outside);
        }
    }
}
