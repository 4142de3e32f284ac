package proglog.cli.remote;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Restore;
import proglog.cli.node.SettingsCommand;
import proglog.grpc.cli.Terminal;

/// `proglog restore`: creates the first node of a new cluster from a backup.
@Command(
        name = "restore",
        description = {
            "Creates the first node of a new cluster from a backup, with the same records, offsets"
                + " and times. Takes the same settings as `proglog serve`; the data directory must"
                + " be empty. Then start the node with `proglog serve`, and let empty nodes join"
                + " it. Each restore makes a cluster of its own, which rejects the nodes of any"
                + " other. Deletion by age waits for a day; the command lists what is then due."
        },
        exitCodeList = {
            "1:the file is missing, corrupt or not a backup, the data directory"
                    + " is not empty, or the disk is full",
            "2:unknown setting or invalid value"
        },
        footer = {
            "  proglog restore --from monday.backup --config-file a.yaml",
            "  zstd -dc monday.backup.zst | proglog restore --from - --config-file a.yaml",
            "Into a local cluster:",
            "  proglog up --restore monday.backup.gz"
        })
public final class RestoreCommand extends SettingsCommand {

    @Option(
            names = "--from",
            required = true,
            paramLabel = "<file>",
            description =
                    "What `proglog backup` has written: a file or a pipe, plain or gzip."
                            + " '-' is standard input.")
    private Path file = Path.of("");

    private final Terminal terminal;

    public RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run(Configuration settings) throws IOException {
        Restore restore = new Restore(AgentConfig.of(settings));
        print(new BackupArgument(file).read(terminal, restore::from));
        printError(restore.identity());
        restore.access().forEach(this::printError);
        restore.expiry().forEach(this::printError);
    }
}
