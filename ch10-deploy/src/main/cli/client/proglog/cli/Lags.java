package proglog.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.OffsetRange;
import proglog.logs.v1.LogInfo;

/// Measures how far consumers are behind. Immutable.
///
/// As in Kafka, a lag counts offsets, also those whose records compaction has removed. But it ends
/// with the last committed record, so that a `read_committed` consumer reaches zero.
///
/// @param committedEnds of the partitions that end in aborted or undecided records, by name
record Lags(Map<String, Long> committedEnds) {

    static Lags in(List<LogInfo> partitions) {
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
        long end = Math.min(there.next(), log.map(committedEnds::get).orElse(Long.MAX_VALUE));
        return Math.max(0, end - Math.max(position, there.first()));
    }
}
