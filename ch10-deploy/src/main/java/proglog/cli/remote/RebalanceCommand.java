package proglog.cli.remote;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.CommitLogException;
import proglog.OutcomeUnknownException;
import proglog.agent.ByteSize;
import proglog.agent.SettingType;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.PartitionTables;
import proglog.consensus.TimeoutConverter;
import proglog.grpc.Failures;
import proglog.grpc.NotPermittedException;
import proglog.grpc.cli.WaitNotice;
import proglog.text.StandardOutput;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.CancelRequest;
import proglog.topics.v1.RebalanceRequest;
import proglog.topics.v1.RebalanceRequest.Step;
import proglog.topics.v1.RebalanceResponse;
import proglog.topics.v1.RebalanceResponse.Move;
import tools.jackson.databind.node.ObjectNode;

/// `proglog rebalance`: shows the plan of a rebalance, and asks the cluster for step after step.
@Command(
        name = "rebalance",
        description =
                "Shows a plan that spreads the replicas and leaders of all partitions evenly over"
                        + " the nodes, and each partition over the zones. --yes carries it out. A"
                        + " new replica is in sync before the old replica is deleted, and appends"
                        + " continue. If the command is interrupted, the current moves continue;"
                        + " run it again for the rest, or with --cancel.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the plan was shown; with --yes, the cluster is balanced; with --cancel, it is"
                    + " cancelled",
            "1:nothing was changed: a node is down, or too few nodes would remain",
            "2:wrong usage, no such node",
            "3:the rebalance has stalled or was cancelled, or a node cannot take its share",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog rebalance",
            "  ./proglog rebalance --yes --rate 20MiB",
            "  ./proglog rebalance --without node-3 --yes",
            "  ./proglog rebalance --cancel"
        })
public final class RebalanceCommand extends ClientCommand {

    private static final Duration CALL = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(200);

    enum Format {
        TEXT,
        JSON
    }

    @Option(
            names = {"-y", "--yes"},
            description = "Carry out the plan.")
    private boolean isConfirmed;

    @Option(
            names = "--cancel",
            description =
                    "Stop a running rebalance, undo its moves where that is safe, and end the"
                            + " draining of all nodes. Completed moves stay.")
    private boolean cancels;

    @Option(
            names = {"--output", "--format"},
            paramLabel = "text|json",
            description = "Text, or one JSON object when the command ends. Default: text.")
    private Format format = Format.TEXT;

    @Option(names = "--json", description = "The same as --output json.")
    private boolean asksForJson;

    @Option(
            names = "--without",
            paramLabel = "<node>",
            split = ",",
            description =
                    "Move all replicas off this node, which may be down; repeatable. The node is"
                            + " draining until --cancel.")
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

    private final ServerOptions server;

    public RebalanceCommand(CommandContext context) {
        this(new ServerOptions(context));
    }

    private RebalanceCommand(ServerOptions server) {
        super(server);
        this.server = server;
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
        String address = server.target().address();
        if (cancels) {
            cancel(cluster, address);
        } else {
            rebalance(cluster, address, ByteSize.parse(bytes));
        }
        StandardOutput.requireWritten(out());
        return ExitCode.OK;
    }

    private boolean isJson() {
        return asksForJson || format == Format.JSON;
    }

    private void cancel(ClusterConnection cluster, String address) throws IOException {
        if (!without.isEmpty()) {
            throw new IllegalArgumentException(
                    "--cancel ends the draining of all nodes, and takes no --without; run rebalance"
                            + " --without afterwards for a node that is still to be emptied");
        }
        RebalanceCancellation done =
                new RebalanceCancellation(
                        call(cluster, stub -> stub.cancel(CancelRequest.getDefaultInstance())));
        done.await(cluster.cluster().logs(), timeout);
        if (isJson()) {
            out().println(done.json(address));
        } else {
            done.lines(server.description()).forEach(this::say);
        }
    }

    private void rebalance(ClusterConnection cluster, String address, long bytesPerSecond)
            throws IOException {
        RebalanceRequest.Builder request = RebalanceRequest.newBuilder().addAllWithout(without);
        RebalanceResponse first = step(cluster, request.setStep(Step.STEP_PLAN));
        RebalancePlan plan = new RebalancePlan(first);
        List<String> emptied =
                Stream.concat(without.stream(), plan.draining().stream()).distinct().toList();
        show(first, emptied, bytesPerSecond);
        RebalanceResponse last = first;
        if (isConfirmed) {
            say("rebalancing " + server.description());
            last =
                    carryOut(
                            cluster,
                            request.setCancellations(first.getCancellations()),
                            bytesPerSecond);
        }
        RebalanceWarnings warnings = new RebalanceWarnings(last);
        boolean isDone = new RebalancePlan(last).left() == 0;
        boolean isBalanced = isDone && warnings.shortfalls().isEmpty();
        if (isJson()) {
            ObjectNode json = plan.json(address);
            warnings.all(emptied).forEach(json.putArray("warnings")::add);
            out().println(json.put("carriedOut", isConfirmed).put("balanced", isBalanced));
            out().flush();
        }
        if (isConfirmed) {
            finish(warnings, emptied);
        } else if (!isDone) {
            say("nothing was changed; --yes carries out the plan");
        } else {
            say(isBalanced ? "nothing to do" : "no move would help");
        }
    }

    private void show(RebalanceResponse plan, List<String> emptied, long bytesPerSecond)
            throws IOException {
        if (!isJson()) {
            new RebalancePlan(plan).print(out());
            if (plan.getMovesCount() > 0) {
                say("throttle: %s/s on average".formatted(PartitionTables.size(bytesPerSecond)));
            }
            StandardOutput.requireWritten(out());
        }
        for (String node : emptied.stream().filter(name -> !without.contains(name)).toList()) {
            note(
                    "%s is draining, and gets no replicas; ./proglog rebalance --cancel ends that"
                            .formatted(node));
        }
        new RebalanceWarnings(plan).all(emptied).forEach(this::note);
    }

    private RebalanceResponse step(ClusterConnection cluster, RebalanceRequest.Builder request) {
        return call(cluster, stub -> stub.rebalance(request.build()));
    }

    private <T> T call(
            ClusterConnection cluster, Function<BalancerGrpc.BalancerBlockingStub, T> call) {
        try {
            return call.apply(
                    BalancerGrpc.newBlockingStub(channel(cluster)).withDeadlineAfter(CALL));
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }

    // Returns the last plan, which is empty.
    private RebalanceResponse carryOut(
            ClusterConnection cluster, RebalanceRequest.Builder request, long bytesPerSecond) {
        request.setStep(Step.STEP_FIRST);
        RebalanceThrottle throttle = new RebalanceThrottle(bytesPerSecond, System::nanoTime);
        RebalanceProgress progress = new RebalanceProgress(timeout);
        for (int begun = 0; ; ) {
            WaitNotice.waitFor("the rebalance");
            long beganNanos = System.nanoTime();
            boolean isThrottled = throttle.isDelaying();
            try {
                RebalanceResponse now =
                        step(cluster, request.setMaxMoving(isThrottled ? 0 : parallel));
                if (now.getIsCancelled()) {
                    break;
                }
                RebalancePlan rest = new RebalancePlan(now);
                if (rest.left() == 0) {
                    return now;
                }
                request.setStep(Step.STEP_NEXT);
                progress.see(rest.left(), now.getLag(), now.hasBegun());
                if (isThrottled) {
                    progress.throttled();
                }
                progress.explain(now.getObstacle(), rest.remainder());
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
                                            PartitionTables.size(move.getBytes())));
                    continue;
                }
            } catch (NotPermittedException denied) {
                throw denied;
            } catch (CommitLogException | IllegalArgumentException failure) {
                progress.explain(String.valueOf(failure.getMessage()), "");
            }
            // Planning a large cluster takes a while, and must not keep a node busy.
            progress.pause(PERIOD.plusNanos(System.nanoTime() - beganNanos));
        }
        throw new OutcomeUnknownException(
                "the rebalance was cancelled by ./proglog rebalance --cancel; completed moves"
                        + " stay");
    }

    private void finish(RebalanceWarnings warnings, List<String> emptied) {
        if (!emptied.isEmpty()) {
            say("no replicas are left on " + String.join(", ", emptied));
            say(
                    "to remove a node, stop it, and wait until ./proglog servers no longer lists it"
                            + " before you stop the next one");
        }
        warnings.requireBalanced();
        say("the cluster is balanced");
    }

    // Standard output has nothing but the JSON, if that is asked for.
    private void say(String line) {
        PrintWriter text = isJson() ? err() : out();
        text.println(line);
        text.flush();
    }
}
