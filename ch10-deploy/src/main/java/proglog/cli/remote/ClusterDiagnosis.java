package proglog.cli.remote;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.Deadline;
import proglog.cli.terminal.ConnectionAdvice;
import proglog.grpc.Reasons;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.topics.catalogue.PartitionNames;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.Server;

/// Finds out why a command has to wait for a cluster, with calls that every client may make.
/// Thread-safe.
///
/// @param log the log or topic that the command is about; empty for none, or the default log
record ClusterDiagnosis(Channel cluster, Optional<String> log) {

    /// What is wrong, or how far the topic is; empty if nothing was found until `deadline`.
    String find(Deadline deadline) {
        try {
            String topic =
                    log.map(name -> partitions(PartitionNames.topic(name), deadline)).orElse("");
            return !topic.isEmpty() || hasLeader(deadline)
                    ? topic
                    : "the cluster has no leader; an election needs a majority of the nodes";
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode() == Status.Code.UNAVAILABLE
                    ? ConnectionAdvice.addTo(Reasons.of(failure.getStatus()))
                    : "";
        }
    }

    private boolean hasLeader(Deadline deadline) {
        return LogGrpc.newBlockingStub(cluster)
                .withDeadlineAfter(Duration.ofNanos(deadline.remainingNanos()))
                .getServers(GetServersRequest.getDefaultInstance())
                .getServersList()
                .stream()
                .anyMatch(Server::getIsLeader);
    }

    private String partitions(String topic, Deadline deadline) {
        ListLogsResponse all =
                LogsGrpc.newBlockingStub(cluster)
                        .withDeadlineAfter(Duration.ofNanos(deadline.remainingNanos()))
                        .listLogs(ListLogsRequest.newBuilder().setAcceptsStale(true).build());
        List<LogInfo> partitions = Partitions.in(all, topic);
        long led = partitions.stream().filter(one -> !one.getLeader().isEmpty()).count();
        if (led == partitions.size()) {
            return "";
        }
        return partitions.size() == 1
                ? "'%s' has no leader".formatted(topic)
                : "%s of %s partitions have a leader".formatted(led, partitions.size());
    }
}
