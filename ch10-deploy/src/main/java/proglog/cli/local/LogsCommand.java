package proglog.cli.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.cli.node.LocalNode;
import proglog.cli.terminal.CommandContext;
import proglog.text.StandardOutput;

/// `proglog logs`: prints the log output of a node.
@Command(
        name = "logs",
        description = "Prints the server log of a node of the local cluster.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:printed",
            "1:the node has no server log yet",
            "2:wrong usage, no such node"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog logs 0",
            "  ./proglog logs 1 --follow",
            "  ./proglog logs 2 --lines 5"
        })
public final class LogsCommand extends LocalCommand {

    private static final Duration PERIOD = Duration.ofMillis(200);

    @Parameters(paramLabel = "<i>", description = "Number or name of the node.")
    private String which = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Wait for more output.")
    private boolean follows;

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "<n>",
            defaultValue = "1000",
            description =
                    "The number of lines to print from the end. Default:" + " ${DEFAULT-VALUE}.")
    private int lines;

    public LogsCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (lines < 0) {
            throw new IllegalArgumentException("--lines is %s, must be 0 or more".formatted(lines));
        }
        LocalNode node = node(which);
        if (!Files.exists(node.log())) {
            throw new IOException(node.name() + " has no server log yet");
        }
        // Not a RandomAccessFile: on Windows it would keep `down --delete` from deleting the file.
        try (FileChannel file = FileChannel.open(node.log());
                InputStream log = Channels.newInputStream(file);
                OutputStream out = context().terminal().out()) {
            file.position(lastLines(file));
            log.transferTo(out);
            out.flush();
            while (follows && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(PERIOD.toNanos());
                log.transferTo(out);
                out.flush();
            }
        } catch (IOException failure) {
            if (!StandardOutput.isClosedPipe(failure)) {
                throw failure;
            }
        }
        return ExitCode.OK;
    }

    // The position of the first line to print.
    private long lastLines(FileChannel file) throws IOException {
        if (lines == 0) {
            return file.size();
        }
        long wanted = lines;
        ByteBuffer one = ByteBuffer.allocate(1);
        for (long at = file.size() - 1; at > 0; at--) {
            if (file.read(one.clear(), at - 1) == 1 && one.get(0) == '\n' && --wanted <= 0) {
                return at;
            }
        }
        return 0;
    }
}
