package proglog.cli.remote;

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
import proglog.cli.node.SettingsCommand;

/// `proglog recover`: turns the remaining node of a cluster that lost its majority into a new
/// cluster.
@Command(
        name = "recover",
        description = {
            "Recovers a cluster that has permanently lost its majority. One"
                    + " remaining node, which must be stopped, becomes the only voter of"
                    + " a cluster with a new id. Acknowledged records that this node does"
                    + " not have are lost. The command takes the same settings as"
                    + " `proglog serve`. Without --yes, it changes nothing and prints the"
                    + " term and the index of the node's last Raft entry. Recover the"
                    + " node with the highest term; among equal terms, choose the highest"
                    + " index."
        },
        exitCodeList = {
            "1:nothing was changed: --yes is missing, or the data is missing,"
                    + " in use or from another node",
            "2:unknown setting or invalid value"
        },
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
    public Map<Setting, String> ownFlags() {
        return name.map(one -> Map.of(Setting.NODE_NAME, one)).orElse(Map.of());
    }

    @Override
    public void run(Configuration settings) throws IOException {
        Restore restore = new Restore(AgentConfig.of(settings));
        printError(
                "WARNING: acknowledged records that this node does not have will be"
                        + " lost permanently");
        printError("WARNING: never start another node of the cluster with its old data again");
        printError("WARNING: the new cluster-id of all nodes is " + restore.nextId());
        if (!isConfirmed) {
            restore.comparison().lines().forEach(this::print);
            throw new IOException("nothing was changed; confirm with --yes");
        }
        print(restore.recover());
        printError(restore.identity());
        restore.access().forEach(this::printError);
        restore.expiry().forEach(this::printError);
        print(
                "next: start this node with the new cluster-id; empty the data"
                        + " directories of the other nodes, and start them with that id");
    }
}
