package proglog.cli.remote;

import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.PartitionTables;
import proglog.loadbalance.Logs;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.text.ShellCommand;
import proglog.text.StandardOutput;
import proglog.topics.catalogue.PartitionNames;

/// The commands of `proglog log` that manage single partitions.
public final class PartitionCommands {

    private static final String EXAMPLES = "%nExamples:%n";

    private PartitionCommands() {}

    /// Adds them to `log`, which has chapter 3's commands for files.
    public static CommandLine addTo(CommandLine log, CommandContext context) {
        log.getCommandSpec()
                .usageMessage()
                .description(
                        "Manages single partitions and their replicas, and examines"
                                + " the files of any log. For whole topics, see ./proglog topic.")
                .synopsisSubcommandLabel("<command>")
                .footer(
                        "%ndump and verify only read files. They work on corrupt logs and"
                                + " on logs in use.");
        return log.addSubcommand(new ListAll(context))
                .addSubcommand(new Describe(context))
                .addSubcommand(new MoveCommand(context))
                .addSubcommand(new Recover(context));
    }

    private abstract static class OfOneLog extends ClientCommand {

        @Parameters(
                paramLabel = "<name>",
                description = "The partition, such as orders or orders:2.")
        private String name = "";

        OfOneLog(CommandContext context) {
            super(context);
        }

        abstract void run(Logs logs, String log) throws IOException;

        /// How to reach the other partitions of `topic`.
        abstract String forOtherPartitions(String topic);

        /// Prints what has followed from [#run(Logs, String)].
        void report(Proglog cluster, String log) throws IOException {}

        @Override
        final int run(ClusterConnection cluster) throws IOException {
            cluster.watch(name);
            Partitions.of(cluster.cluster().logs(), name)
                    .ifPresent(all ->
                            note(all.notice(forOtherPartitions(PartitionNames.topic(name)))));
            run(cluster.cluster().logs(), name);
            report(cluster.cluster(), name);
            StandardOutput.requireWritten(out());
            return ExitCode.OK;
        }
    }

    @Command(
            name = "list",
            description = "Lists the partitions on which the client has any permission.",
            footerHeading = EXAMPLES,
            footer = "  ./proglog log list")
    private static final class ListAll extends ClientCommand {

        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        int run(ClusterConnection cluster) throws IOException {
            ListLogsResponse all = cluster.cluster().logs().list();
            PartitionTables.list(all.getLogsList()).print(out());
            StandardOutput.requireWritten(out());
            if (all.getIsStale()) {
                note(PartitionTables.STALE);
            }
            if (all.getHidden() > 0) {
                note("the client has no permission on %s more".formatted(all.getHidden()));
            } else if (all.getLogsCount() == 0) {
                note(
                        "there is only the default log; to add a topic: ./proglog topic create"
                                + " <name>");
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "describe",
            description = "Prints the offsets, the settings and the replicas of a partition.",
            footerHeading = EXAMPLES,
            footer = "  ./proglog log describe orders")
    private static final class Describe extends OfOneLog {

        Describe(CommandContext context) {
            super(context);
        }

        @Override
        String forOtherPartitions(String topic) {
            return "use " + ShellCommand.of("./proglog topic describe").argument(topic);
        }

        @Override
        void run(Logs logs, String log) {
            LogInfo described = logs.describe(log);
            PartitionTables.print(described, out());
            if (described.getIsStale()) {
                note(PartitionTables.STALE);
            }
        }
    }

    @Command(
            name = "recover",
            description =
                    "Recovers a partition that has permanently lost a majority of its replicas (an"
                        + " unclean leader election). The longest replica that is up becomes the"
                        + " leader, even if it is empty, and two new replicas are added."
                        + " Acknowledged records that it lacks are lost. A majority of the"
                        + " cluster's nodes must be up.",
            footerHeading = EXAMPLES,
            footer = "  ./proglog log recover orders --yes")
    private static final class Recover extends OfOneLog {

        @Option(names = "--yes", description = "Make the change.")
        private boolean isConfirmed;

        Recover(CommandContext context) {
            super(context);
        }

        @Override
        String forOtherPartitions(String topic) {
            return "run the command once for each partition";
        }

        @Override
        void run(Logs logs, String log) throws IOException {
            LogInfo before = logs.describe(log);
            boolean isEmpty = before.getLeader().isEmpty() && before.getNext() == 0;
            String loss =
                    isEmpty
                            ? "no replica that works has a record, so a recovery leaves '%s' empty"
                                    .formatted(log)
                            : "acknowledged records that the longest replica lacks would be lost";
            if (!isConfirmed) {
                PartitionTables.print(before, out());
                throw new IOException(loss + "; confirm with --yes");
            } else if (isEmpty) {
                note(loss);
            }
            LogInfo recovered =
                    change(
                            "the recovery of '%s'".formatted(log),
                            ShellCommand.of("./proglog log describe").argument(log),
                            () -> logs.recover(log));
            changed();
            out().println(
                            "%s continues from its replica on %s"
                                    .formatted(log, recovered.getCopies(0).getNode()));
        }

        @Override
        void report(Proglog cluster, String log) throws IOException {
            new RecoveryReport(cluster, log, out()).print();
        }
    }
}
