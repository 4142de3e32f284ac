package proglog.cli;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Restore;
import proglog.agent.Setting;

/// `proglog recover`: turns the remaining node of a cluster that lost its majority into a new
/// cluster.
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "For a cluster that has lost its majority for good: makes one remaining node, which"
                + " must be stopped, the only voter of a cluster with a new id. Acknowledged"
                + " records that this node does not have are lost. Takes the same settings as"
                + " `proglog serve`. Without --yes it changes nothing, and prints the term and the"
                + " index of the node's last entry: compare the remaining nodes, and recover the"
                + " one with the highest term, or of several the one with the highest index."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "1:nothing was changed: no --yes, no node's data, another node's data, data in use",
            "2:unknown setting or invalid value"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  proglog recover --data a --as a --yes"})
public final class RecoverCommand extends SettingsCommand {

    @Option(
            names = "--as",
            paramLabel = "<name>",
            description = "Name of the node; the same as --node-name.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--yes", description = "Make the changes.")
    private boolean isConfirmed;

    /// The command, for use alone or as a subcommand of `proglog`.
    public static CommandLine commandLine() {
        return commandLine(new RecoverCommand());
    }

    @Override
    Map<Setting, String> ownFlags() {
        return name.map(one -> Map.of(Setting.NODE_NAME, one)).orElse(Map.of());
    }

    @Override
    void run(Configuration settings) throws IOException {
        Restore restore = new Restore(AgentConfig.of(settings));
        printError(
                "WARNING: acknowledged records that this node does not have will be lost for good");
        printError("WARNING: never start another node of the cluster with its old data again");
        printError("WARNING: the new cluster-id of all nodes is " + restore.nextId());
        if (!isConfirmed) {
            print(restore.comparison());
            throw new IOException("nothing was changed; confirm with --yes");
        }
        print(restore.recover());
        print(
                "next: start it with the new cluster-id; empty the data directories of the other"
                        + " nodes, and start them with that id");
    }
}
