package proglog.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.grpc.OffsetPrinter;
import proglog.grpc.ProduceOptions;
import proglog.grpc.Terminal;
import proglog.loadbalance.Producer;
import proglog.loadbalance.Proglog;

/// `proglog produce`: appends each line of its input as a record.
@Command(
        name = "produce",
        mixinStandardHelpOptions = true,
        description = {
            "Appends each line of the files, or of standard input, as a record without its line"
                + " feed. An offset is printed once a majority of the nodes has the record on disk."
                + " In a cluster it retries, and stores each line only once."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all lines are appended",
            "1:the log cannot be reached, or cannot append now: lines without an offset were not"
                    + " appended",
            "2:wrong usage, or the log rejected a line",
            "3:lines without an offset may or may not be appended",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  echo hello | ./proglog produce",
            "  ./proglog produce --output ranges access.log",
            "  ./proglog produce --whole order.json",
            "  find . -print0 | ./proglog produce -D '\\0'",
            "  tail -f access.log | ./proglog produce --addr proglog:///10.0.0.7:8400 --certs certs"
        })
final class ClusterProduceCommand extends ClientCommand {

    @Mixin private ProduceOptions options = new ProduceOptions();

    ClusterProduceCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(Proglog cluster) throws IOException, InterruptedException {
        PendingOffsets pending = new PendingOffsets();
        ProgressBar progress = new ProgressBar(err(), Terminal.isTerminal(2), options.size());
        try (OutputStream out = context().terminal().out();
                Producer producer = cluster.producer()) {
            Thread sender = Thread.ofPlatform().name("lines").start(() -> send(producer, pending));
            OffsetPrinter printer = options.printer(out);
            try {
                pending.printTo(printer, progress);
            } catch (IllegalArgumentException reason) {
                throw options.refused(pending.stored() + 1, reason);
            } finally {
                sender.interrupt();
                progress.end();
                printer.end();
            }
        }
        return ExitCode.OK;
    }

    // The outermost frame of its thread.
    private void send(Producer producer, PendingOffsets pending) {
        try {
            try {
                options.sendLines(
                        context().terminal().in(),
                        lines -> pending.add(send(producer, lines), bytes(lines)));
                pending.end();
            } catch (IOException | RuntimeException failure) {
                pending.fail(failure);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the printing thread has failed
        }
    }

    // Alone, a line that is refused gets a message of its own.
    private static CompletableFuture<OffsetRange> send(Producer producer, List<Bytes> lines) {
        return lines.size() == 1
                ? producer.send(lines.getFirst())
                        .thenApply(offset -> new OffsetRange(offset, offset + 1))
                : producer.sendAll(lines);
    }

    private static long bytes(List<Bytes> lines) {
        return lines.stream().mapToLong(line -> line.length() + 1L).sum();
    }
}
