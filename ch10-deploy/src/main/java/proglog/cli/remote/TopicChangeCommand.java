package proglog.cli.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import proglog.CommitLogException;
import proglog.OutcomeUnknownException;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.NotPermittedException;
import proglog.grpc.cli.LogClient;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Logs;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.text.StandardOutput;

/// Base class of the commands that change topics. A command first checks all that it can, and then
/// makes its changes, each of which is atomic.
@Command(footerHeading = "%nExamples:%n")
abstract class TopicChangeCommand extends ClientCommand {

    /// The change of a topic, or of one partition.
    ///
    /// @param name of the topic, or of the partition's log
    /// @param change returns what prints its result, which runs on the command's thread
    /// @param fanOut runs such steps together; empty if each needs the command's thread
    record Step(String name, Supplier<Runnable> change, Optional<FanOut> fanOut) {}

    private final AtomicInteger done = new AtomicInteger();
    private final List<RuntimeException> failures = new ArrayList<>();
    private volatile boolean hasTimedOut;

    TopicChangeCommand(CommandContext context) {
        super(context);
    }

    /// The changes to make. Changes nothing yet.
    abstract List<Step> plan(Proglog cluster) throws IOException;

    /// The partitions of the topics that `names` chooses, as a majority of the nodes knows them.
    static Map<String, List<LogInfo>> select(TopicNames.Existing names, Logs logs)
            throws IOException {
        names.check();
        return names.select(logs, confirmedLogs(logs));
    }

    @Override
    final int run(ClusterConnection cluster) throws IOException {
        List<Step> steps = plan(cluster.cluster());
        Optional<FanOut> together = steps.stream().skip(1).findFirst().flatMap(Step::fanOut);
        // The first goes alone in any case, so that an outage leaves only one change in doubt.
        for (Step step : together.isPresent() ? steps.subList(0, 1) : steps) {
            cluster.watch(step.name());
            (steps.size() == 1 ? step.change().get() : attempt(step)).run();
        }
        if (together.isPresent()) {
            WaitNotice.waitFor("the other changes");
            together.get()
                    .forEach(
                            steps.subList(1, steps.size()),
                            this::attempt,
                            report -> {
                                report.run();
                                WaitNotice.waitFor("the other changes");
                            });
        }
        if (!failures.isEmpty() && done.get() > 0) {
            throw new OutcomeUnknownException(
                    "only %s of %s changes are done".formatted(done, steps.size()),
                    failures.getLast());
        }
        StandardOutput.requireWritten(out());
        return failures.stream()
                .filter(OutcomeUnknownException.class::isInstance)
                .findAny()
                .or(() -> failures.reversed().stream().findFirst())
                .map(LogClient::exitCode)
                .orElse(ExitCode.OK);
    }

    // As in Kafka, one rejection does not hold up the other topics. But after a timeout each
    // further step would wait in vain.
    private Runnable attempt(Step step) {
        if (hasTimedOut) {
            return () -> {};
        }
        try {
            Runnable report = step.change().get();
            done.incrementAndGet();
            return report;
        } catch (CommitLogException | IllegalArgumentException | IllegalStateException thrown) {
            if (thrown instanceof CommitLogException
                    && !(thrown instanceof NotPermittedException)) {
                hasTimedOut = true;
            }
            return () -> {
                note("%s: %s".formatted(step.name(), thrown.getMessage()));
                failures.add(thrown);
            };
        }
    }
}
