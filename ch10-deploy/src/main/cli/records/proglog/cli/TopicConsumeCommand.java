package proglog.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import picocli.CommandLine.Option;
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

    @Option(
            names = "--name",
            paramLabel = "<name>",
            description =
                    "Continue where the last consumer of this name stopped: the cluster stores the"
                            + " position. After a crash the last records may be printed again.")
    private Optional<String> name = Optional.empty();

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
                new TopicPrinter(cluster.cluster(), server.topic().get(), name, options).print(out);
            }
        } else if (name.isPresent()) {
            resume(name.get(), options, out);
        } else if (server.log().isPresent() && options.lastRecords().isPresent()) {
            printTail(options.lastRecords().get(), options, out);
        } else {
            super.print(options, out);
        }
    }

    private void printTail(long records, ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        try (ClusterConnection cluster = server.cluster()) {
            OffsetRange there = cluster.offsets();
            long first = Tail.start(cluster.client()::consumer, there, records);
            try (Consumer consumer = cluster.client().consumer(first)) {
                options.print(consumer, first, there, out, () -> {});
            }
        }
    }

    private void resume(String saved, ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        try (ClusterConnection cluster = server.cluster();
                Consumer consumer = cluster.client().consumer(saved)) {
            OffsetRange there = cluster.offsets(); // later than the position, which cannot be ahead
            if (!LostPositionException.isInside(consumer.position(), there)) {
                throw new OffsetOutOfRangeException(consumer.position(), there);
            }
            options.print(consumer, consumer.position(), there, out, consumer::save);
        } catch (OffsetOutOfRangeException outside) {
            throw LostPositionException.saved(server.log(), saved, outside);
        }
    }
}
