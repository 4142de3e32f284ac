package proglog.cli.remote;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Logs;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.PartitionNames;

/// The partitions of a topic that has several, for a command that acts on one of them. Immutable.
///
/// @param log the partition that the command names
/// @param count how many the topic has, at least
record Partitions(String log, int count) {

    /// The partitions of the topic of `log`; empty if it has only one. Fails if the cluster does
    /// not say.
    static Optional<Partitions> of(Logs logs, String log) {
        return of(list(logs), log);
    }

    static Optional<Partitions> of(ListLogsResponse all, String log) {
        String topic = PartitionNames.topic(log);
        List<LogInfo> partitions = PartitionNames.isTopic(topic) ? in(all, topic) : List.of();
        return Optional.of(new Partitions(log, partitions.size()))
                .filter(found -> found.count > 1 && found.has(log));
    }

    /// The logs that the client may see.
    static ListLogsResponse list(Logs logs) {
        try {
            return logs.list();
        } catch (NotPermittedException _) { // the command's own call names the missing permission
            return ListLogsResponse.getDefaultInstance();
        }
    }

    /// The partitions of `topic` among `all` logs.
    static List<LogInfo> in(ListLogsResponse all, String topic) {
        return all.getLogsList().stream()
                .filter(log -> PartitionNames.topic(log.getName()).equals(topic))
                .toList();
    }

    private static String name(String topic, int partition) {
        return partition == 0 ? topic : topic + ":" + partition;
    }

    private boolean has(String name) {
        return IntStream.range(0, count)
                .anyMatch(i -> name(PartitionNames.topic(log), i).equals(name));
    }

    /// A notice for each topic of which `logs` names only some partitions.
    static List<String> leftOutBy(ListLogsResponse existing, List<String> logs) {
        return logs.stream()
                .flatMap(log -> of(existing, log).stream())
                .filter(all -> !all.areAllIn(logs))
                .map(all -> all.notice("name them too, or name no log at all"))
                .toList();
    }

    private boolean areAllIn(Collection<String> logs) {
        return IntStream.range(0, count)
                .allMatch(i -> logs.contains(name(PartitionNames.topic(log), i)));
    }

    /// What to tell the user, with `advice` on how to reach the others.
    String notice(String advice) {
        String topic = PartitionNames.topic(log);
        return "'%s' is only one of %s partitions (%s, %s%s); for the others, %s"
                .formatted(
                        log,
                        count,
                        topic,
                        name(topic, 1),
                        count == 2 ? "" : " to " + name(topic, count - 1),
                        advice);
    }
}
