package proglog.cli.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.OffsetRange;
import proglog.logs.v1.LogInfo;
import proglog.topics.cluster.PartitionFigures;

/// The lag of positions in logs whose offsets a command has just read. Immutable.
///
/// @param committedEnds of the partitions that end in aborted or undecided records, by name
record Lags(Map<String, Long> committedEnds) {

    private static Lags in(List<LogInfo> partitions) {
        return new Lags(
                partitions.stream()
                        .filter(LogInfo::hasCommittedEnd)
                        .collect(Collectors.toMap(LogInfo::getName, LogInfo::getCommittedEnd)));
    }

    /// Asks the cluster, unless `log` is the default log.
    static Lags beside(SelectedLog log) {
        return in(
                log.name().isPresent()
                        ? log.connection().cluster().logs().list().getLogsList()
                        : List.of());
    }

    /// The lag of `position` in `log`, which has the offsets `there`.
    long of(Optional<String> log, long position, OffsetRange there) {
        return PartitionFigures.lag(
                position, there, log.map(committedEnds::get).orElse(Long.MAX_VALUE));
    }
}
