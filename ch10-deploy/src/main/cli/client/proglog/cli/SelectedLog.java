package proglog.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import proglog.OffsetRange;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.Topic;

/// One of the logs that a command is about.
///
/// @param name empty for the default log
/// @param connection to this log; the command closes the connection to the cluster instead
record SelectedLog(Optional<String> name, ClusterConnection connection) {

    private static final int AT_ONCE = 32;

    static List<SelectedLog> partitions(Topic topic, Proglog cluster) {
        return topic.partitions().stream()
                .map(log ->
                        new SelectedLog(
                                Optional.of(log.name()),
                                new ClusterConnection(log.envelopes(), cluster)))
                .toList();
    }

    /// The offsets of `logs`, in their order. Each takes a round trip to a majority, so many are
    /// asked at once.
    static Stream<OffsetRange> offsetsOf(List<SelectedLog> logs) {
        return logs.stream().gather(Gatherers.mapConcurrent(AT_ONCE, SelectedLog::offsets));
    }

    OffsetRange offsets() {
        return connection.offsets();
    }
}
