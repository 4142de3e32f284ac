package proglog.cli.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.agent.Spelling;
import proglog.cli.terminal.PartitionTables;
import proglog.cli.terminal.Table;
import proglog.loadbalance.Logs;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListLogsResponse;
import proglog.text.ShellCommand;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;

/// `proglog groups`: lists, describes, resets and deletes Kafka's consumer groups.
@Command(
        name = "groups",
        aliases = "group",
        description =
                "Lists the Kafka consumer groups, or describes one: its state, its members, and its"
                    + " committed offset and lag in each partition. --topic and --log limit the"
                    + " output to those partitions. A group can be reset or deleted while it has no"
                    + " members.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:listed, described, reset or deleted",
            "1:the cluster cannot be reached, the group has members, or --yes is missing",
            "2:wrong usage, or no such group or topic",
            "3:the change may have taken effect, wholly or in part",
            "4:not permitted",
            "5:a partition does not have that offset"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog groups",
            "  ./proglog groups billing",
            "  ./proglog groups billing --topic orders --reset first",
            "  ./proglog groups billing --topic orders --reset 2h",
            "  ./proglog groups billing --log orders:2 --reset 4711",
            "  ./proglog groups billing --delete --yes",
            "  ./proglog groups billing --topic orders --delete --yes"
        })
public final class GroupsCommand extends ClientCommand {

    private static final Set<String> VERBS = Set.of("describe", "delete", "offset-delete");

    @Parameters(
            arity = "0..*",
            paramLabel = "[<group>]",
            hideParamSyntax = true,
            description = "One group. Default: all. As in rpk, describe or delete may precede it.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--reset", paramLabel = "<place>", description = PositionReset.PLACES)
    private Optional<String> place = Optional.empty();

    @Option(
            names = "--delete",
            description =
                    "Delete the group with its committed offsets. With --topic or --log, delete"
                            + " only its offsets there.")
    private boolean deletes;

    @Option(
            names = "--delete-offsets",
            description = "Like --delete, but fail without --topic or --log.")
    private boolean deletesOffsets;

    @Option(
            names = {"-y", "--yes"},
            description = "Confirm the deletion.")
    private boolean isConfirmed;

    private final LogOptions server;

    public GroupsCommand(LogOptions server) {
        super(server);
        this.server = server;
    }

    @Override
    public Integer call() throws IOException {
        if (words.size() > 1 && words.getFirst().equals("seek")) {
            throw new IllegalArgumentException(
                    "to seek, name the group and --topic, and use --reset with first, next, an"
                            + " offset or a time");
        }
        List<String> names = verb().isPresent() ? words.subList(1, words.size()) : words;
        if (names.size() > 1) {
            throw new IllegalArgumentException(
                    "name one group at a time, not '%s'".formatted(String.join("' and '", names)));
        }
        return super.call();
    }

    // A single word is a group's name, even if it is a verb.
    private Optional<String> verb() {
        return words.stream().findFirst().filter(word -> words.size() > 1 && VERBS.contains(word));
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        Logs logs = cluster.cluster().logs();
        String verb = verb().orElse("describe");
        Optional<String> name = words.reversed().stream().findFirst();
        boolean isDeletion = deletes || deletesOffsets || !verb.equals("describe");
        if (isDeletion && (name.isEmpty() || place.isPresent())) {
            throw new IllegalArgumentException(
                    "--delete needs the name of a group, and no --reset");
        }
        if ((deletesOffsets || verb.equals("offset-delete")) && !server.hasPartitions()) {
            throw new IllegalArgumentException("say which offsets to delete: --topic or --log");
        }
        List<SelectedLog> selected = server.select(cluster);
        if (isDeletion) {
            delete(find(name.orElseThrow(), logs), selected, logs);
        } else if (place.isPresent()) {
            reset(name, place.get(), selected, logs);
        } else {
            show(name.filter(_ -> !asksForAList(logs)), selected, logs);
        }
        StandardOutput.requireWritten(out());
        return ExitCode.OK;
    }

    // rpk says `group list`, but a group may have that name.
    private boolean asksForAList(Logs logs) {
        return words.equals(List.of("list"))
                && logs.groups().stream().noneMatch(group -> group.getName().equals("list"));
    }

    private static GroupInfo find(String name, Logs logs) {
        try {
            return logs.describeGroup(name);
        } catch (IllegalArgumentException missing) {
            throw Spelling.suggestion(name, logs.groups().stream().map(GroupInfo::getName).toList())
                    .map(similar ->
                            new IllegalArgumentException(
                                    "%s; did you mean '%s'?"
                                            .formatted(missing.getMessage(), similar)))
                    .orElse(missing);
        }
    }

    private void show(Optional<String> name, List<SelectedLog> selected, Logs logs) {
        List<GroupInfo> groups = name.map(one -> List.of(find(one, logs))).orElseGet(logs::groups);
        Set<String> names =
                selected.stream().flatMap(log -> log.name().stream()).collect(Collectors.toSet());
        ListLogsResponse all = logs.list();
        if (all.getIsStale()) {
            note(PartitionTables.STALE);
        }
        GroupTables tables =
                new GroupTables(
                        all.getLogsList().stream()
                                .filter(log -> names.isEmpty() || names.contains(log.getName()))
                                .toList());
        if (name.isPresent()) {
            tables.describe(groups.getFirst(), out());
        } else {
            tables.summary(
                            groups.stream()
                                    .filter(group -> names.isEmpty() || tables.isReadBy(group))
                                    .toList())
                    .print(out());
        }
    }

    // A group always needs the confirmation: it may have offsets in topics that the client cannot
    // see.
    private void delete(GroupInfo group, List<SelectedLog> selected, Logs logs) throws IOException {
        String name = group.getName();
        List<String> partitions = selected.stream().flatMap(log -> log.name().stream()).toList();
        String what =
                server.topic()
                        .or(server::log)
                        .map(where ->
                                "the offsets of the group '%s' in '%s'".formatted(name, where))
                        .orElse("the group '%s' with its offsets".formatted(name));
        if (partitions.isEmpty()) {
            requireNoMembers(group);
        }
        if (!isConfirmed) {
            throw new IOException(
                    "to delete %s permanently, add --yes; its consumers then start at their auto.offset.reset"
                            .formatted(what));
        }
        perform(
                "the deletion of " + what,
                ShellCommand.of("./proglog groups"),
                partitions.isEmpty()
                        ? () -> logs.deleteGroup(name)
                        : () -> logs.deleteGroupOffsets(name, partitions));
        changed();
        out().println(VisibleText.line("deleted " + what));
    }

    private static void requireNoMembers(GroupInfo group) {
        if (group.getMembersCount() > 0) {
            throw new IllegalStateException(
                    "the consumer group '%s' has members: stop them, and wait until the group is Empty"
                            .formatted(group.getName()));
        }
    }

    private void reset(Optional<String> name, String to, List<SelectedLog> selected, Logs logs) {
        if (name.isEmpty() || !server.hasPartitions()) {
            throw new IllegalArgumentException(
                    "--reset needs the name of a group, and --topic or --log");
        }
        GroupInfo group = find(name.get(), logs);
        requireNoMembers(group);
        Map<String, Long> before = GroupTables.committed(group);
        Table table = new Table("log", "previous", "position", "lag");
        PartitionEnds ends = PartitionEnds.beside(selected.getFirst());
        for (var move :
                new PositionReset(
                                GroupPositions.PREFIX + group.getName(),
                                Optional.empty(),
                                this::channel,
                                this::changed)
                        .to(to, selected)) {
            String log = move.log().name().orElseThrow();
            table.add(
                    List.of(
                            log,
                            Objects.toString(before.get(log), "-"),
                            String.valueOf(move.position()),
                            String.valueOf(
                                    ends.lag(move.log().name(), move.position(), move.there()))));
        }
        table.print(out());
    }
}
