package proglog.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import proglog.loadbalance.Proglog;

/// `proglog offsets`: prints the range of readable offsets.
@Command(
        name = "offsets",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the readable offsets: [first, next). In a cluster they include every record"
                    + " acknowledged before the call."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:printed",
            "1:the log cannot be reached",
            "2:wrong usage",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./proglog offsets")
final class ClusterOffsetsCommand extends ClientCommand {

    ClusterOffsetsCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(Proglog cluster) {
        out().println(offsets(cluster.log()));
        out().flush();
        return ExitCode.OK;
    }
}
