package proglog.cli.remote;

import java.util.List;
import java.util.Optional;
import proglog.OffsetRange;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.Topic;

/// One of the logs that a command is about.
///
/// @param name empty for the default log
/// @param connection to this log; the command closes the connection to the cluster instead
record SelectedLog(Optional<String> name, ClusterConnection connection) {

    static List<SelectedLog> partitions(Topic topic, Proglog cluster) {
        return topic.readUncommitted().confirmedPartitions().stream()
                .map(log ->
                        new SelectedLog(
                                Optional.of(log.name()),
                                new ClusterConnection(log.envelopes(), cluster)))
                .toList();
    }

    OffsetRange offsets() {
        return connection.offsets();
    }
}
