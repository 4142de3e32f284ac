package proglog.cli;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.CommitLogException;
import proglog.LogUnavailableException;
import proglog.StandardOutput;
import proglog.agent.ByteSize;
import proglog.agent.SettingType;
import proglog.consensus.node.TimeoutConverter;
import proglog.grpc.Failures;
import proglog.grpc.NotPermittedException;
import proglog.grpc.WaitNotice;
import proglog.named.v1.BalancerGrpc;
import proglog.named.v1.RebalanceRequest;
import proglog.named.v1.RebalanceRequest.Step;
import proglog.named.v1.RebalanceResponse;
import proglog.named.v1.RebalanceResponse.Move;
import proglog.named.v1.RebalanceResponse.Node;

/// `proglog rebalance`: shows the plan of a rebalance, and asks the cluster for step after step.
@Command(
        name = "rebalance",
        mixinStandardHelpOptions = true,
        description =
                "Shows a plan that spreads the replicas and leaders of all partitions evenly over"
                        + " the nodes, and each partition over the zones. --yes carries it out. A"
                        + " new replica is in sync before the old replica is deleted, and appends"
                        + " continue. If the command is interrupted, the current moves continue;"
                        + " run it again for the rest.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the plan was shown; with --yes, the cluster is balanced",
            "1:nothing was changed: a node is down, or too few nodes would remain",
            "2:wrong usage, no such node",
            "3:the rebalance has begun and has stalled, or a node has no room for its share",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog rebalance",
            "  ./proglog rebalance --yes --rate 20MiB",
            "  ./proglog rebalance --without node-3 --yes"
        })
final class RebalanceCommand extends ClientCommand {

    private static final Duration CALL = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(200);

    @Option(names = "--yes", description = "Carry out the plan.")
    private boolean isConfirmed;

    @Option(
            names = "--without",
            paramLabel = "<node>",
            split = ",",
            description = "Move all replicas off this node, which may be down; repeatable.")
    private List<String> without = List.of();

    @Option(
            names = "--rate",
            paramLabel = "<bytes>",
            description =
                    "Bytes to move per second, on average: each move delays the next one by its"
                            + " size. While clients append, the nodes' catch-up-rate also limits"
                            + " each single move. Default: 50MiB.")
    private String rate = "50MiB";

    @Option(
            names = "--parallel",
            paramLabel = "<n>",
            description = "How many partitions move at once. Default: 4.")
    private int parallel = 4;

    @Option(
            names = "--timeout",
            paramLabel = "<time>",
            converter = TimeoutConverter.class,
            description =
                    "How long to wait for a node or a partition that has failed. Default: 2m.")
    private Duration timeout = Duration.ofMinutes(2);

    RebalanceCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        String bytes = rate.replaceFirst("/s$", "");
        if (!SettingType.BYTES.accepts(bytes) || ByteSize.parse(bytes) == 0) {
            throw new IllegalArgumentException(
                    "--rate is '%s', must be bytes above 0, such as 20MiB".formatted(rate));
        }
        if (parallel < 1) {
            throw new IllegalArgumentException(
                    "--parallel is %s, must be 1 or more".formatted(parallel));
        }
        RebalanceResponse plan = call(cluster, Step.STEP_PLAN, 0);
        print(plan, ByteSize.parse(bytes));
        StandardOutput.requireWritten(out());
        if (isConfirmed) {
            finish(carryOut(cluster, ByteSize.parse(bytes)));
        } else if (left(plan) > 0) {
            say("nothing was changed; --yes carries out the plan");
        } else {
            boolean isBalanced = new RebalanceWarnings(plan).shortfalls().isEmpty();
            say(isBalanced ? "nothing to do" : "no move would help");
        }
        return ExitCode.OK;
    }

    private RebalanceResponse call(ClusterConnection cluster, Step step, int maxMoving) {
        try {
            return BalancerGrpc.newBlockingStub(channel(cluster))
                    .withDeadlineAfter(CALL)
                    .rebalance(
                            RebalanceRequest.newBuilder()
                                    .setStep(step)
                                    .addAllWithout(without)
                                    .setMaxMoving(maxMoving)
                                    .build());
        } catch (StatusRuntimeException failure) {
            throw failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? new LogUnavailableException(
                            "the server cannot rebalance: upgrade all nodes first")
                    : Failures.of(failure);
        }
    }

    private void print(RebalanceResponse plan, long bytesPerSecond) {
        Table nodes = new Table("node", "zone", "replicas", "leaders", "size");
        for (Node node : plan.getNodesList()) {
            nodes.add(
                    List.of(
                            node.getName(),
                            node.getZone().isEmpty() ? "-" : node.getZone(),
                            change(node.getReplicas(), node.getPlannedReplicas()),
                            change(node.getLeaders(), node.getPlannedLeaders()),
                            change(
                                    LogTables.size(node.getBytes()),
                                    LogTables.size(node.getPlannedBytes()))));
        }
        nodes.print(out());
        if (plan.getMovesCount() > 0) {
            Table moves = new Table("partition", "from", "to", "size");
            for (Move move : plan.getMovesList()) {
                moves.add(
                        List.of(
                                move.getLog(),
                                move.getFrom(),
                                move.getTo(),
                                LogTables.size(move.getBytes())));
            }
            say("");
            moves.print(out());
        }
        say("");
        say(remainder(plan));
        if (plan.getMovesCount() > 0) {
            say("throttle: %s/s on average".formatted(LogTables.size(bytesPerSecond)));
        }
        RebalanceWarnings warnings = new RebalanceWarnings(plan);
        warnings.shortfalls().forEach(this::note);
        warnings.lostZone(without).ifPresent(this::note);
    }

    private static String change(Object before, Object after) {
        return before.equals(after) ? before.toString() : before + " -> " + after;
    }

    private static String remainder(RebalanceResponse plan) {
        return "replicas to move: %s (%s); moving: %s; leaders to change: %s"
                .formatted(
                        plan.getMovesCount(),
                        LogTables.size(
                                plan.getMovesList().stream().mapToLong(Move::getBytes).sum()),
                        plan.getMovingCount(),
                        plan.getLeaderChanges());
    }

    private static long left(RebalanceResponse plan) {
        return 2L * plan.getMovesCount() + plan.getMovingCount() + plan.getLeaderChanges();
    }

    // Returns the last plan, which is empty.
    private RebalanceResponse carryOut(ClusterConnection cluster, long bytesPerSecond) {
        Step step = Step.STEP_FIRST;
        RebalanceThrottle throttle = new RebalanceThrottle(bytesPerSecond, System::nanoTime);
        RebalanceProgress progress = new RebalanceProgress(timeout);
        for (int begun = 0; ; ) {
            WaitNotice.waitFor("the rebalance");
            long asked = System.nanoTime();
            boolean isThrottled = throttle.isDelaying();
            try {
                RebalanceResponse now = call(cluster, step, isThrottled ? 0 : parallel);
                if (left(now) == 0) {
                    return now;
                }
                step = Step.STEP_NEXT;
                progress.see(left(now), now.getLag(), now.hasBegun());
                if (isThrottled) {
                    progress.throttled();
                }
                progress.explain(now.getObstacle(), remainder(now));
                if (now.hasBegun()) {
                    Move move = now.getBegun();
                    throttle.charge(move.getBytes());
                    begun++;
                    say(
                            "%s of %s: %s moves from %s to %s (%s)"
                                    .formatted(
                                            begun,
                                            begun + now.getMovesCount() - 1,
                                            move.getLog(),
                                            move.getFrom(),
                                            move.getTo(),
                                            LogTables.size(move.getBytes())));
                    continue;
                }
            } catch (NotPermittedException denied) {
                throw denied;
            } catch (CommitLogException | IllegalArgumentException failure) {
                progress.explain(String.valueOf(failure.getMessage()), "");
            }
            // Planning a large cluster takes a while, and must not keep a node busy.
            progress.pause(PERIOD.plusNanos(System.nanoTime() - asked));
        }
    }

    private void finish(RebalanceResponse last) {
        if (!without.isEmpty()) {
            say("no replicas are left on " + String.join(", ", without));
            say(
                    "to remove a node, stop it, and wait until ./proglog servers no longer lists it"
                            + " before you stop the next one");
        }
        new RebalanceWarnings(last).requireBalanced();
        say("the cluster is balanced");
    }

    private void say(String line) {
        out().println(line);
        out().flush();
    }
}
