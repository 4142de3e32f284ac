package proglog.cli.remote;

import io.grpc.Channel;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import proglog.agent.Backup;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Terminal;
import proglog.grpc.cli.WaitNotice;

/// `proglog backup`: saves the contents of a running cluster to a file, or checks such a file.
@Command(
        name = "backup",
        description = {
            "Writes all acknowledged records and the rest of the cluster's"
                    + " state, such as known producers and saved positions, to one file"
                    + " with a checksum. The cluster keeps running. Every entry is"
                    + " checked, so a backup that succeeds can be restored. The file gets"
                    + " its name only when it is complete, and only its owner can read"
                    + " it."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "1:no backup was written: the server is unreachable or has no"
                    + " majority, permission is denied, the node's files are corrupt, the"
                    + " file exists, or the disk is full; with --verify: the backup"
                    + " cannot be restored",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  proglog backup --to monday.backup",
            "  proglog backup --certs certs --addr 127.0.0.1:8400 --to monday.backup",
            "  proglog backup --to monday.backup.gz",
            "  proglog backup --to - | zstd > monday.backup.zst",
            "  proglog backup --verify monday.backup.gz",
            "  zstd -dc monday.backup.zst | proglog backup --verify -"
        })
public final class BackupCommand extends ClientCommand {

    private static final Set<Path> STANDARD_OUTPUT = Set.of(Path.of("-"), Path.of("/dev/stdout"));
    private static final int FILE_TYPE = 0xF000; // S_IFMT of stat(2)
    private static final int PIPE = 0x1000; // S_IFIFO

    private final CommandContext context;

    @Spec private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--to",
            paramLabel = "<file>",
            description =
                    "The file to create; it must not exist. A name that ends in .gz gives a"
                            + " gzip file. '-' is standard output.")
    private Optional<Path> target = Optional.empty();

    @Option(
            names = "--verify",
            paramLabel = "<file>",
            description =
                    "Instead of writing a backup, check whether this backup can be"
                            + " restored: a file or a pipe, plain or gzip. '-' is standard input."
                            + " This needs no cluster.")
    private Optional<Path> checked = Optional.empty();

    public BackupCommand(CommandContext context) {
        super(context);
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (target.isPresent() == checked.isPresent()) {
            throw usage("give either --to <file> or --verify <file>");
        }
        if (isToOutput() && Terminal.isTerminal(1)) {
            throw usage("a backup is not text: send standard output to a file or a pipe");
        }
        if (checked.isEmpty()) {
            return super.call();
        }
        BackupArgument backup = new BackupArgument(checked.get());
        return print(out(), backup.read(context.terminal(), Backup::verify));
    }

    private ParameterException usage(String reason) {
        return new ParameterException(command.commandLine(), reason);
    }

    private boolean isToOutput() {
        return target.filter(STANDARD_OUTPUT::contains).isPresent();
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        String summary = write(BackupProgress.shownFor(channel(cluster)), target.orElseThrow());
        WaitNotice.end();
        return print(isToOutput() ? err() : out(), summary);
    }

    private String write(Channel channel, Path file) throws IOException {
        if (isToOutput()) {
            return Backup.write(channel, context.terminal().out());
        }
        if (isPipe(file)) {
            try (OutputStream pipe = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
                return Backup.write(channel, pipe);
            }
        }
        return Backup.write(channel, file);
    }

    // Not any special file: a backup must not overwrite a disk.
    private static boolean isPipe(Path file) throws IOException {
        return Files.exists(file)
                && file.getFileSystem().supportedFileAttributeViews().contains("unix")
                && ((int) Files.getAttribute(file, "unix:mode") & FILE_TYPE) == PIPE;
    }

    private static int print(PrintWriter reader, String summary) {
        reader.println(summary);
        reader.flush();
        return ExitCode.OK;
    }
}
