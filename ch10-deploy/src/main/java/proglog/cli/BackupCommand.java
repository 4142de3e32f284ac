package proglog.cli;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.agent.Backup;

/// `proglog backup`: saves the contents of a running cluster to a file.
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Writes all acknowledged records and the rest of the cluster's state, such as known"
                + " producers and saved positions, to one file with a checksum. The cluster keeps"
                + " running. The file appears under its name once it is complete; only its owner"
                + " can read it."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "1:no backup: server unreachable or without a majority, not permitted, file exists,"
                    + " disk full",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  proglog backup --to monday.backup",
            "  proglog backup --certs certs --addr 127.0.0.1:8400 --to monday.backup"
        })
public final class BackupCommand extends ClientCommand {

    @Option(
            names = "--to",
            required = true,
            paramLabel = "<file>",
            description = "The file to create; it must not exist.")
    private Path file = Path.of("");

    /// For this process's environment.
    public BackupCommand() {
        this(CommandContext.system());
    }

    BackupCommand(CommandContext context) {
        super(context);
    }

    /// The command, for use alone or as a subcommand of `proglog`.
    public static CommandLine commandLine() {
        return new CommandLine(new BackupCommand())
                .setExecutionExceptionHandler(new CommandErrors());
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        out().println(Backup.write(channel(cluster), file));
        out().flush();
        return ExitCode.OK;
    }
}
