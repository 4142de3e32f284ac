package proglog.grpc;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.Bytes;
import proglog.OffsetRange;

/// `proglog produce`: appends each line of its input as a record.
@Command(
        name = "produce",
        mixinStandardHelpOptions = true,
        description = {
            "Appends each line of the files, or of standard input, as a record without its line"
                + " feed. An offset is printed once the record is as durable as the log promises:"
                + " in a cluster, on the disks of a majority. With a cluster's address it retries,"
                + " and stores each line only once."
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
public final class ProduceCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private final LogConnection.Options server;
    @Mixin private ProduceOptions options = new ProduceOptions();
    private final Terminal terminal;

    /// The command for the log that `server` names.
    public ProduceCommand(LogConnection.Options server, Terminal terminal) {
        this.server = server;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ProgressBar progress =
                new ProgressBar(
                        spec.commandLine().getErr(), Terminal.isTerminal(2), options.size());
        PendingOffsets pending = new PendingOffsets();
        try (LogConnection connection = server.connect();
                OutputStream out = terminal.out()) {
            LogConnection.Sender sender = connection.sender();
            Thread lines =
                    Thread.ofPlatform().daemon().name("lines").start(() -> send(sender, pending));
            OffsetPrinter printer = options.printer(out);
            try {
                pending.printTo(printer, progress);
            } catch (IllegalArgumentException reason) {
                throw options.refused(pending.stored() + 1, reason);
            } finally {
                lines.interrupt();
                progress.end();
                printer.end();
            }
        }
        return ExitCode.OK;
    }

    // The outermost frame of its thread.
    private void send(LogConnection.Sender sender, PendingOffsets pending) {
        try {
            try {
                options.sendLines(terminal.in(), lines -> send(lines, sender, pending));
                sender.finish();
                pending.end();
            } catch (IOException | RuntimeException failure) {
                pending.fail(failure);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the printing thread has failed
        }
    }

    private static boolean send(
            List<Bytes> lines, LogConnection.Sender sender, PendingOffsets pending)
            throws InterruptedException {
        long bytes = lines.stream().mapToLong(line -> line.length() + 1L).sum();
        for (CompletableFuture<OffsetRange> request : sender.send(lines)) {
            if (!pending.add(request, bytes)) {
                return false;
            }
            bytes = 0; // the first request counts for all
        }
        return true;
    }
}
