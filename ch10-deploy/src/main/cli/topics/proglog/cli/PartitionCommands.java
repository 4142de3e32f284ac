package proglog.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.LogUnavailableException;
import proglog.ShellCommand;
import proglog.StandardOutput;
import proglog.loadbalance.Logs;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.named.Topics;

/// The commands of `proglog log` that manage single partitions. Those that `proglog topic` has
/// replaced are hidden, and stay for scripts.
final class PartitionCommands {

    private static final String EXAMPLES = "%nExamples:%n";

    private PartitionCommands() {}

    /// Adds them to `log`, which has chapter 3's commands for files.
    static CommandLine addTo(CommandLine log, CommandContext context) {
        log.getCommandSpec()
                .usageMessage()
                .description(
                        "Manages single partitions and their replicas, and examines"
                                + " the files of any log. For whole topics, see ./proglog topic.")
                .synopsisSubcommandLabel("<command>")
                .footer(
                        "%ndump and verify only read files. They work on corrupt logs and"
                                + " on logs in use.");
        return log.addSubcommand(new Create(context))
                .addSubcommand(new ListAll(context))
                .addSubcommand(new Describe(context))
                .addSubcommand(new Configure(context))
                .addSubcommand(new Delete(context))
                .addSubcommand(new TrimCommand(context))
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

        /// How to reach the other partitions of `topic`, if the command leaves them out.
        Optional<String> forOtherPartitions(String topic) {
            return Optional.empty();
        }

        /// Prints what has followed from [#run(Logs, String)].
        void report(Proglog cluster, String log) throws IOException {}

        @Override
        final int run(ClusterConnection cluster) throws IOException {
            cluster.watch(name);
            forOtherPartitions(Topics.ofLog(name))
                    .flatMap(advice ->
                            Partitions.of(cluster.cluster().logs(), name)
                                    .map(all -> all.notice(advice)))
                    .ifPresent(this::note);
            run(cluster.cluster().logs(), name);
            report(cluster.cluster(), name);
            StandardOutput.requireWritten(out());
            return ExitCode.OK;
        }
    }

    @Command(
            name = "create",
            hidden = true,
            description = "./proglog topic create replaces this command.")
    private static final class Create extends OfOneLog {

        @Mixin private TopicOptions options = new TopicOptions();

        @Option(
                names = "--if-absent",
                description = "If the log exists, leave it unchanged and succeed.")
        private boolean mayExist;

        @Option(
                names = "--partitions",
                paramLabel = "<n>",
                description =
                        "The number of partitions of the topic. They are the logs <name>,"
                                + " <name>:1, and so on. Default: 1.")
        private int partitions = 1;

        Create(CommandContext context) {
            super(context);
        }

        @Override
        void run(Logs logs, String log) {
            var exists =
                    options.create(logs, log, partitions, ShellCommand.of("./proglog log list"));
            if (exists.isPresent() && !mayExist) {
                throw exists.get();
            }
            if (exists.isEmpty()) {
                changed();
            }
            try {
                if (partitions == 1) {
                    LogTables.print(logs.describe(log), out());
                } else {
                    LogTables.list(Partitions.in(logs.list(), Topics.ofLog(log))).print(out());
                }
            } catch (LogUnavailableException lost) {
                note("'%s' exists, but cannot be described: %s".formatted(log, lost.getMessage()));
            }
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
            LogTables.list(all.getLogsList()).print(out());
            StandardOutput.requireWritten(out());
            if (all.getIsStale()) {
                note(LogTables.STALE);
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
        Optional<String> forOtherPartitions(String topic) {
            return Optional.of(
                    "use " + ShellCommand.of("./proglog topic describe").argument(topic));
        }

        @Override
        void run(Logs logs, String log) {
            LogInfo described = logs.describe(log);
            LogTables.print(described, out());
            if (described.getIsStale()) {
                note(LogTables.STALE);
            }
        }
    }

    @Command(
            name = "configure",
            hidden = true,
            description = "./proglog topic configure replaces this command.")
    private static final class Configure extends OfOneLog {

        @Mixin private TopicOptions.Change options = new TopicOptions.Change();

        Configure(CommandContext context) {
            super(context);
        }

        @Override
        void run(Logs logs, String log) {
            options.check();
            LogInfo result =
                    options.apply(
                            logs, log, ShellCommand.of("./proglog log describe").argument(log));
            options.lines(result).forEach(out()::println);
            changed();
        }
    }

    @Command(
            name = "delete",
            hidden = true,
            description = "./proglog topic delete replaces this command.")
    private static final class Delete extends OfOneLog {

        @Option(names = "--yes", description = "Delete the log even if it has records.")
        private boolean isConfirmed;

        @Option(names = "--discard-group-offsets", description = "As for topic delete.")
        private boolean discardsOffsets;

        Delete(CommandContext context) {
            super(context);
        }

        @Override
        void run(Logs logs, String log) throws IOException {
            if (discardsOffsets) {
                TopicCommands.requireGroups(List.of(log));
                delete(log, logs::discardGroupOffsets);
                return;
            }
            List<LogInfo> partitions = Partitions.in(confirmedLogs(logs), log);
            if (!isConfirmed
                    && !log.equals(
                            TopicCommands.GROUPS)) { // which is rejected with or without --yes
                if (partitions.isEmpty()) {
                    requireEmpty(logs.describe(log)); // says why the list lacks it
                }
                for (LogInfo partition : partitions) {
                    requireEmpty(partition);
                }
            }
            delete(log, () -> logs.delete(log));
            partitions.forEach(partition -> LogTables.survivors(partition).ifPresent(this::note));
        }

        private void delete(String log, Runnable request) {
            perform(
                    "the deletion of '%s'".formatted(log),
                    ShellCommand.of("./proglog log list"),
                    request);
            changed();
            out().println("deleted " + log);
        }

        private static void requireEmpty(LogInfo log) throws IOException {
            Optional<String> loss = LogTables.loss(log);
            if (loss.isPresent()) {
                throw new IOException(
                        "'%s' %s; to delete it permanently, add --yes"
                                .formatted(log.getName(), loss.get()));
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
        Optional<String> forOtherPartitions(String topic) {
            return Optional.of("run the command once for each partition");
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
                LogTables.print(before, out());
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
