package proglog.cli.remote;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.PartitionTables;
import proglog.loadbalance.Logs;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.text.StandardOutput;

/// Base class of `proglog topic list` and `describe`. They need no leader and no majority.
@Command(footerHeading = "%nExamples:%n")
abstract class TopicViewCommand extends ClientCommand {

    enum Format {
        TEXT,
        JSON
    }

    @Mixin private TopicNames.Existing names = new TopicNames.Existing();

    @Option(
            names = {"--output", "--format"},
            paramLabel = "text|json",
            description = "Text, or one JSON object per topic and line. Default: text.")
    private Format format = Format.TEXT;

    @Option(
            names = "--under-replicated-partitions",
            description = "Show only the partitions with a replica that is not in sync.")
    private boolean showsUnderReplicated;

    @Option(
            names = "--unavailable-partitions",
            description = "Show only the partitions without a leader.")
    private boolean showsUnavailable;

    TopicViewCommand(CommandContext context) {
        super(context);
    }

    abstract void print(List<TopicView> topics, PrintWriter out);

    @Override
    final int run(ClusterConnection cluster) throws IOException {
        names.words().forEach(names::check);
        Logs logs = cluster.cluster().logs();
        ListLogsResponse all = logs.list();
        List<TopicView> topics =
                names.select(logs, all).entrySet().stream()
                        .map(topic -> new TopicView(topic.getKey(), topic.getValue(), this::shows))
                        .filter(topic -> !topic.shown().isEmpty())
                        .toList();
        if (format == Format.JSON) {
            topics.forEach(topic -> out().println(topic.json(all.getIsStale())));
        } else if (!isFiltered()) {
            print(topics, out());
        } else if (!topics.isEmpty()) { // scripts take no output for health, as with kafka-topics
            TopicView.partitions(topics).print(out());
        }
        StandardOutput.requireWritten(out());
        if (format == Format.TEXT && !isFiltered()) {
            noteRisks(topics, all);
        }
        if (all.getIsStale()) {
            note(PartitionTables.STALE);
        }
        if (topics.isEmpty() && names.words().isEmpty() && !isFiltered()) {
            note(
                    all.getHidden() > 0
                            ? "there is no topic on which the client has a permission"
                            : "there are no topics; to create one: ./proglog topic create <name>");
        }
        return ExitCode.OK;
    }

    /// The partitions of `topics` whose risks [#print] does not explain.
    abstract Stream<LogInfo> unexplained(List<TopicView> topics);

    // No table has the groups' partition, but the consumers of every topic depend on it.
    private void noteRisks(List<TopicView> topics, ListLogsResponse all) {
        Stream<LogInfo> groups =
                all.getLogsList().stream()
                        .filter(log -> log.getName().equals(TopicCommands.GROUPS));
        PartitionTables.risks(Stream.concat(unexplained(topics), groups).toList())
                .forEach(risk -> note("at risk: " + risk));
    }

    private boolean isFiltered() {
        return showsUnderReplicated || showsUnavailable;
    }

    private boolean shows(TopicView.Partition partition) {
        return !isFiltered()
                || (showsUnderReplicated && partition.isUnderReplicated())
                || (showsUnavailable && !partition.hasLeader());
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the topics on which the client has any permission.",
            footer = {"  ./proglog topic list", "  ./proglog topic list --output json"})
    static final class ListAll extends TopicViewCommand {

        @Option(
                names = {"-d", "--detailed"},
                description = "Print a row for each partition.")
        private boolean isDetailed;

        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        void print(List<TopicView> topics, PrintWriter out) {
            (isDetailed ? TopicView.partitions(topics) : TopicView.summary(topics)).print(out);
        }

        @Override
        Stream<LogInfo> unexplained(List<TopicView> topics) {
            return topics.stream().flatMap(topic -> topic.logs().stream());
        }
    }

    @Command(
            name = "describe",
            aliases = "info",
            description =
                    "Prints the settings of topics, and the leader, replicas, offsets and size of"
                            + " each partition. Without a name, it describes all topics.",
            footer = {
                "  ./proglog topic describe orders",
                "  ./proglog topic describe --under-replicated-partitions"
            })
    static final class Describe extends TopicViewCommand {

        @Option(
                names = {
                    "-a",
                    "--print-all",
                    "-c",
                    "--print-configs",
                    "-p",
                    "--print-partitions",
                    "-s",
                    "--print-summary"
                },
                hidden = true)
        @SuppressWarnings("unused") // rpk's options for the sections, all of which are printed
        private boolean[] sections = {};

        Describe(CommandContext context) {
            super(context);
        }

        @Override
        void print(List<TopicView> topics, PrintWriter out) {
            for (int i = 0; i < topics.size(); i++) {
                if (i > 0) {
                    out.println();
                }
                topics.get(i).facts().print(out);
                out.println();
                TopicView.partitions(topics.subList(i, i + 1)).print(out);
                OpenTransactions.print(topics.get(i), out);
            }
        }

        @Override
        Stream<LogInfo> unexplained(List<TopicView> topics) {
            return Stream.empty();
        }
    }
}
