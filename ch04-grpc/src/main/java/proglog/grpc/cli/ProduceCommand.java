package proglog.grpc.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.OutcomeUnknownException;
import proglog.text.FailureText;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;

/// `proglog produce`: appends each line of its input as a record.
@Command(
        name = "produce",
        mixinStandardHelpOptions = true,
        description = {
            "Appends each line of the files, or of standard input, as a record"
                    + " without its line feed. The record's offset is printed when the"
                    + " record is acknowledged: in a cluster, when a majority has it on"
                    + " disk. For a topic, the partition is printed before the offset."
                    + " With a cluster's address, the command retries idempotently, so"
                    + " each line is stored only once."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all lines are appended, even if their offsets could not be" + " printed",
            "1:the log is unreachable or unavailable: lines without an offset"
                    + " were not appended",
            "2:wrong usage, or a line was rejected: exactly the lines before"
                    + " that line are appended",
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
        server.keyDelimiter().ifPresent(options::expectKeys);
        if (server.readsJson()) {
            options.expectJson();
        }
        options.warnTo(this::warnOfInput);
        PendingOffsets pending = new PendingOffsets();
        DispensableOutput out = new DispensableOutput(terminal.out());
        try (LogConnection connection = server.connect();
                out) {
            append(connection.sender(), pending, options.printer(out), progress);
        } catch (IOException | RuntimeException failure) {
            requireExplained(failure, pending, out);
            if (failure instanceof IllegalArgumentException reason && pending.hasFailed()) {
                throw options.refused(pending.stored() + 1, reason);
            }
            throw failure;
        }
        out.failure().filter(lost -> !StandardOutput.isClosedPipe(lost)).ifPresent(this::warn);
        return ExitCode.OK;
    }

    private void append(
            LogConnection.Sender sender,
            PendingOffsets pending,
            OffsetPrinter printer,
            ProgressBar progress)
            throws IOException, InterruptedException {
        Thread lines =
                Thread.ofPlatform().daemon().name("lines").start(() -> send(sender, pending));
        try {
            pending.printTo(printer, progress);
        } finally {
            lines.interrupt();
            progress.end();
            printer.end();
        }
    }

    // Every exit code but 3 promises that the caller can tell which lines the log has.
    private void requireExplained(
            Exception failure, PendingOffsets pending, DispensableOutput out) {
        boolean isTold =
                failure instanceof IllegalArgumentException // its message names the line
                        || pending.stored() == 0
                        || (options.printsOffsets() && out.failure().isEmpty());
        if (isTold && pending.storedLater() == 0) {
            return;
        }
        String rest =
                failure instanceof OutcomeUnknownException
                        ? "later ones may be"
                        : pending.storedLater() == 0
                                ? "no later one is"
                                : "the next is not, and %s later ones are"
                                        .formatted(pending.storedLater());
        throw new OutcomeUnknownException(
                "the first %s %ss are appended, %s: %s"
                        .formatted(pending.stored(), options.unit(), rest, FailureText.of(failure)),
                failure);
    }

    private void warnOfInput(String warning) {
        spec.commandLine().getErr().println("proglog: warning: " + VisibleText.line(warning));
    }

    private void warn(IOException lost) {
        spec.commandLine()
                .getErr()
                .println(
                        "proglog: all %ss are appended, but their offsets could not be printed: %s"
                                .formatted(options.unit(), FailureText.of(lost)));
    }

    // The outermost frame of its thread.
    private void send(LogConnection.Sender sender, PendingOffsets pending) {
        try {
            try {
                options.sendLines(terminal.in(), lines -> pending.send(lines, sender));
                sender.finish();
                pending.end();
            } catch (IOException | RuntimeException failure) {
                pending.fail(failure);
            } catch (Error failure) { // the printing thread would wait for ever
                pending.fail(new OutcomeUnknownException(failure.toString(), failure));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the printing thread has failed
        }
    }
}
