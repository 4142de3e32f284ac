package proglog.cli;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ExitCode;
import proglog.CommitLogException;
import proglog.OutcomeUnknownException;
import proglog.StandardOutput;
import proglog.grpc.LogClient;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Logs;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;

/// Base class of the commands that change topics. A command first checks all that it can, and then
/// makes one atomic change after the other.
abstract class TopicChangeCommand extends ClientCommand {

    /// The change of a topic, or of one partition.
    ///
    /// @param name of the topic, or of the partition's log
    record Step(String name, Runnable change) {}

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

    // As in Kafka, one rejection does not hold up the other topics. But after a timeout each
    // further step would wait in vain.
    @Override
    final int run(ClusterConnection cluster) throws IOException {
        List<Step> steps = plan(cluster.cluster());
        int done = 0;
        RuntimeException failure = null;
        for (Step step : steps) {
            cluster.watch(step.name());
            try {
                step.change().run();
                done++;
            } catch (CommitLogException | IllegalArgumentException | IllegalStateException thrown) {
                if (steps.size() == 1) {
                    throw thrown;
                }
                note("%s: %s".formatted(step.name(), thrown.getMessage()));
                failure = thrown;
                if (thrown instanceof CommitLogException
                        && !(thrown instanceof NotPermittedException)) {
                    break;
                }
            }
        }
        if (failure != null && done > 0) {
            throw new OutcomeUnknownException(
                    "only %s of %s changes are done".formatted(done, steps.size()), failure);
        }
        StandardOutput.requireWritten(out());
        return failure == null ? ExitCode.OK : LogClient.exitCode(failure);
    }
}
