package proglog.cli.remote;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import proglog.OffsetRange;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.topics.cluster.PartitionFigures;

/// What follows the last records of the partitions whose offsets a command has just read: markers,
/// and aborted or undecided records. Immutable.
///
/// @param partitions those with such an end, by name
record PartitionEnds(Map<String, LogInfo> partitions) {

    /// Asks the cluster, unless `log` is the default log.
    static PartitionEnds beside(SelectedLog log) {
        return log.name().isPresent()
                ? in(log.connection().cluster())
                : new PartitionEnds(Map.of());
    }

    static PartitionEnds in(Proglog cluster) {
        return new PartitionEnds(
                cluster.logs().list().getLogsList().stream()
                        .filter(LogInfo::hasCommittedEnd)
                        .collect(Collectors.toMap(LogInfo::getName, Function.identity())));
    }

    /// The offsets `there` of `log`. If `position` lies behind their last record, the cluster is
    /// asked for the markers that follow, because Kafka's clients stand behind those.
    static OffsetRange upTo(
            long position, OffsetRange there, Optional<String> log, Proglog cluster) {
        return position > there.next() && log.isPresent()
                ? withMarkers(there, cluster.logs().describe(log.get()))
                : there;
    }

    /// The offsets `there` of `log`, with the markers that follow their last record.
    OffsetRange withMarkers(Optional<String> log, OffsetRange there) {
        return log.map(partitions::get).map(info -> withMarkers(there, info)).orElse(there);
    }

    private static OffsetRange withMarkers(OffsetRange there, LogInfo info) {
        return new OffsetRange(there.first(), Math.max(there.next(), info.getNext()));
    }

    /// The lag of `position` in `log`, which has the offsets `there`.
    long lag(Optional<String> log, long position, OffsetRange there) {
        long committedEnd =
                log.map(partitions::get).map(LogInfo::getCommittedEnd).orElse(Long.MAX_VALUE);
        return PartitionFigures.lag(position, there, committedEnd);
    }
}
