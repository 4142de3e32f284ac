package proglog.cli.remote;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Logs;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.text.ShellCommand;
import proglog.text.StandardOutput;

/// `proglog log move`: moves replicas of partitions off a node, a few at a time.
@Command(
        name = "move",
        description =
                "Moves replicas off a node, which may be permanently down. A new"
                        + " replica catches up before the old replica is deleted, and the partition"
                        + " accepts appends meanwhile. If the command is interrupted, the"
                        + " current moves continue; run the command again for the remaining"
                        + " logs. The opposite move cancels a move.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the node no longer has any of these replicas",
            "1:the cluster cannot be reached, or no other node has room",
            "2:wrong usage, no such log or node",
            "3:a move has begun and has stalled, or was cancelled",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog log move orders --from n0 --to n3",
            "  ./proglog log move orders --from n3 --to n0",
            "  ./proglog log move --from n0"
        })
final class MoveCommand extends ClientCommand {

    // As many as a rebalance. A move is given up if it makes no progress, and not for its length.
    private static final FanOut MOVES = FanOut.CALLS.atMost(4).allowing(Duration.ofDays(7));
    private static final Duration PERIOD = Duration.ofMillis(200);

    private static final Duration PATIENCE = Duration.ofMinutes(30); // a snapshot shows no progress
    private static final Duration WITHOUT_LEADER = Duration.ofMinutes(1);

    @Parameters(
            paramLabel = "<name>",
            description = "The partitions to move. Default: all with a replica on the node.")
    private List<String> names = List.of();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "<node>",
            description = "The node from which the replicas are moved.")
    private String from = "";

    @Option(
            names = "--to",
            paramLabel = "<node>",
            description =
                    "The node for the new replicas. Default: for each partition, the node"
                            + " with the fewest replicas.")
    private Optional<String> to = Optional.empty();

    private final Map<String, String> states = new ConcurrentSkipListMap<>(); // of running moves

    MoveCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        Logs logs = cluster.cluster().logs();
        List<LogInfo> selected =
                names.isEmpty() ? all(logs) : FanOut.CALLS.map(names, logs::describe);
        if (!names.isEmpty()) {
            Partitions.leftOutBy(logs.list(), names).forEach(this::note);
        }
        List<LogInfo> there = selected.stream().filter(this::hasReplica).toList();
        if (there.isEmpty()) {
            note(
                    "'%s' has no replica of %s"
                            .formatted(
                                    from, names.isEmpty() ? "any log" : String.join(", ", names)));
        }
        String what = "replicas to leave " + from;
        WaitNotice.waitFor(what);
        WaitNotice.explainBy(_ -> String.join("; ", states.values()));
        MOVES.forEach(
                there,
                log -> await(logs, begin(logs, log.getName())),
                moved -> {
                    List<String> nodes =
                            moved.getCopiesList().stream().map(CopyInfo::getNode).toList();
                    out().println(
                                    "%s is on %s"
                                            .formatted(moved.getName(), String.join(", ", nodes)));
                    out().flush();
                    WaitNotice.waitFor(what);
                });
        StandardOutput.requireWritten(out());
        return ExitCode.OK;
    }

    // One at a time, so that the choice of each target counts the moves before it.
    private synchronized LogInfo begin(Logs logs, String name) {
        LogInfo begun =
                change(
                        "the move of '%s'".formatted(name),
                        ShellCommand.of("./proglog log describe").argument(name),
                        () -> logs.move(name, from, to));
        changed();
        return begun;
    }

    private static List<LogInfo> all(Logs logs) throws IOException {
        ListLogsResponse all = confirmedLogs(logs);
        if (all.getHidden() > 0) {
            throw new IOException(
                    "the client has no permission on %s of the logs: name the logs to move"
                            .formatted(all.getHidden()));
        }
        return all.getLogsList();
    }

    private boolean hasReplica(LogInfo log) {
        return log.getCopiesList().stream().anyMatch(replica -> replica.getNode().equals(from));
    }

    private LogInfo await(Logs logs, LogInfo begun) {
        LogInfo log = begun;
        Deadline progress = Deadline.after(PATIENCE);
        Deadline leader = Deadline.after(WITHOUT_LEADER);
        Deadline target = Deadline.after(WITHOUT_LEADER);

        while (hasReplica(log)) {
            if (!progress.pause(PERIOD) || leader.hasPassed()) {
                throw new OutcomeUnknownException(
                        "the move of '%1$s' goes on, but %2$s; see %3$s"
                                .formatted(
                                        log.getName(),
                                        leader.hasPassed()
                                                ? "the log has no leader"
                                                : "it makes no progress",
                                        ShellCommand.of("./proglog log describe")
                                                .argument(log.getName())));
            }
            requireUnderWay(log, target);
            target = downTarget(log).isPresent() ? target : Deadline.after(WITHOUT_LEADER);
            long before = copied(log);
            log = describe(logs, log.getName());
            progress = copied(log) == before ? progress : Deadline.after(PATIENCE);
            leader = log.getLeader().isEmpty() ? leader : Deadline.after(WITHOUT_LEADER);
            String state =
                    downTarget(log)
                            .map(node -> node + " is down")
                            .orElse(
                                    "the new replica is at offset %s of %s"
                                            .formatted(copied(log), log.getNext()));
            states.put(log.getName(), log.getName() + ": " + state);
        }
        states.remove(log.getName());
        return log;
    }

    private void requireUnderWay(LogInfo log, Deadline target) {
        if (log.getCopiesList().stream()
                .anyMatch(replica ->
                        replica.getNode().equals(from)
                                && replica.getRole() != CopyInfo.Role.ROLE_LEAVING)) {
            throw new OutcomeUnknownException(
                    "the move of '%s' was cancelled: %s keeps its replica"
                            .formatted(log.getName(), from));
        }
        Optional<String> down = downTarget(log);
        if (down.isPresent() && target.hasPassed()) {
            throw new OutcomeUnknownException(
                    "the move of '%1$s' has begun, but %2$s is down: start that node, or cancel the move with %3$s"
                            .formatted(
                                    log.getName(),
                                    down.get(),
                                    ShellCommand.of("./proglog log move")
                                            .argument(log.getName())
                                            .option("--from", down.get())
                                            .option("--to", from)));
        }
    }

    private static Optional<String> downTarget(LogInfo log) {
        return log.getCopiesList().stream()
                .filter(replica -> replica.getRole() == CopyInfo.Role.ROLE_JOINING)
                .filter(replica -> replica.getProblem().equals("the node is down"))
                .map(CopyInfo::getNode)
                .findAny();
    }

    private static LogInfo describe(Logs logs, String name) {
        try {
            return logs.describe(name);
        } catch (CommitLogException failure) {
            throw new OutcomeUnknownException(
                    "the move of '%s' goes on, but: %s".formatted(name, failure.getMessage()),
                    failure);
        }
    }

    private static long copied(LogInfo log) {
        return log.getCopiesList().stream()
                .filter(replica -> replica.getRole() == CopyInfo.Role.ROLE_JOINING)
                .mapToLong(CopyInfo::getNext)
                .min()
                .orElse(log.getNext());
    }
}
