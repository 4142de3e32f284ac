package proglog.cli.remote;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.LogCursor;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.cli.terminal.LostPositionException;
import proglog.grpc.cli.ConsumeCommand;
import proglog.grpc.cli.ConsumeOptions;
import proglog.grpc.cli.Terminal;
import proglog.loadbalance.Consumer;
import proglog.loadbalance.Logs;
import proglog.logs.v1.LogInfo;
import proglog.topics.TopicServer;

/// `proglog consume` for topics and partitions, and with `--name` for a consumer whose offset the
/// cluster stores.
public final class TopicConsumeCommand extends ConsumeCommand {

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
                    "read_committed skips the records of aborted transactions, and stops or waits"
                        + " at the first open one. read_uncommitted prints all records. Default:"
                        + " read_committed.")
    private IsolationLevel isolation = IsolationLevel.read_committed;

    @Spec private CommandSpec command = CommandSpec.create();

    private final LogOptions server;

    public TopicConsumeCommand(LogOptions server, Terminal terminal) {
        super(server, terminal);
        this.server = server;
    }

    @Override
    protected void print(ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        if (server.log().isPresent()) {
            options.showAs(TopicServer::opened);
        }
        if (name.isPresent() && options.hasStart()) {
            throw new IllegalArgumentException(
                    "--name, --from, --since and --tail all set the start: use only one");
        }
        if (!server.hasPartitions() && name.isEmpty()) {
            super.print(options, out);
            return;
        }
        try (ClusterConnection cluster = server.cluster()) {
            List<String> heldBack = heldBack(cluster, options.follows());
            if (options.follows()) {
                note(heldBack);
            }
            if (server.topic().isPresent()) {
                new TopicPrinter(cluster.cluster(), server.topic().get(), name, options)
                        .print(readsCommitted(), out);
            } else if (name.isPresent()) {
                resume(cluster, name.get(), options, out);
            } else {
                printPartition(cluster, options, out);
            }
            if (!options.follows()) {
                note(heldBack);
            }
        }
    }

    // This comes before the ends are read, so it knows each older transaction that they stop at.
    private List<String> heldBack(ClusterConnection cluster, boolean waits) {
        if (!server.hasPartitions() || !readsCommitted()) {
            return List.of();
        }
        Logs logs = cluster.cluster().logs();
        List<LogInfo> partitions =
                server.topic()
                        .map(topic -> Partitions.in(Partitions.list(logs), topic))
                        .orElseGet(() -> List.of(logs.describe(server.log().orElseThrow())));
        return partitions.stream()
                .filter(LogInfo::hasLastStableOffset)
                .map(log ->
                        ("'%s' has an open transaction at offset %s, so the records from there on"
                                        + " %s; topic describe shows it")
                                .formatted(
                                        log.getName(),
                                        log.getLastStableOffset(),
                                        waits ? "wait for its end" : "are left out"))
                .toList();
    }

    private void note(List<String> lines) {
        PrintWriter err = command.commandLine().getErr();
        lines.forEach(line -> err.println("proglog: " + line));
        err.flush();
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

    private void printPartition(ClusterConnection cluster, ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        ClusterConnection view = view(cluster);
        OffsetRange there = view.offsets();
        long first =
                options.lastRecords().isPresent()
                        ? Tail.start(view.client()::consumer, there, options.lastRecords().get())
                        : first(cluster, options);
        try (LogCursor consumer = view.log().follow(first)) {
            options.print(consumer, first, there, out, () -> {});
        }
    }

    private long first(ClusterConnection cluster, ConsumeOptions options) {
        OffsetRange there = cluster.offsets();
        try {
            return options.first(cluster.log(), there);
        } catch (OffsetOutOfRangeException pastEnd) {
            return options.first(cluster.log(), upTo(pastEnd.offset(), there, cluster));
        }
    }

    private OffsetRange upTo(long position, OffsetRange there, ClusterConnection cluster) {
        return PartitionEnds.upTo(position, there, server.log(), cluster.cluster());
    }

    private void resume(
            ClusterConnection cluster, String saved, ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        ClusterConnection view = view(cluster);
        try (Consumer consumer = view.client().consumer(saved)) {
            OffsetRange readable = view.offsets();
            // The end is later than the position, which cannot be ahead.
            var records = new OffsetRange(readable.first(), cluster.offsets().next());
            OffsetRange there = upTo(consumer.position(), records, cluster);
            if (!LostPositionException.isInside(consumer.position(), there)) {
                throw new OffsetOutOfRangeException(consumer.position(), there);
            }
            if (options.follows()) {
                consumer.save(); // the command may be ended before a record has come
            }
            options.print(consumer, consumer.position(), readable, out, consumer::save);
        } catch (OffsetOutOfRangeException outside) {
            throw LostPositionException.saved(server.log(), saved, outside);
        }
    }
}
