package proglog.console;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;
import proglog.consensus.ReplicatedLog;

/// Reads the status of this node. Thread-safe.
///
/// @param data the node's data directory
record LocalStatus(
        String name, ConsoleAddresses consoles, ReplicatedLog log, PaceMeter pace, Path data)
        implements Supplier<NodeStatus> {

    @Override
    public NodeStatus get() {
        ConsensusStats stats = log.consensus().stats();
        Leadership leadership = log.consensus().leadership();
        OffsetRange offsets = offsets();
        return new NodeStatus(
                name,
                consoles.self(),
                stats.role().name().toLowerCase(Locale.ROOT),
                Math.max(stats.term(), leadership.term()),
                leadership.leader().map(ClusterNode::name).orElse(""),
                stats.commitIndex(),
                stats.appliedIndex(),
                stats.lastIndex(),
                stats.snapshotIndex(),
                offsets.first(),
                offsets.next(),
                stats.lag(),
                segments(),
                pace.now(),
                disk());
    }

    private NodeStatus.Disk disk() {
        try {
            FileStore store = Files.getFileStore(data);
            return new NodeStatus.Disk(store.getUsableSpace(), store.getTotalSpace());
        } catch (IOException _) {
            return NodeStatus.Disk.UNKNOWN; // a failed disk has its own health check
        }
    }

    private OffsetRange offsets() {
        try {
            return log.offsets();
        } catch (LogUnavailableException _) {
            return new OffsetRange(0, 0); // the log is starting, or closed
        }
    }

    private List<NodeStatus.Segment> segments() {
        try {
            return log.segments().stream()
                    .map(segment ->
                            new NodeStatus.Segment(
                                    segment.offsets().first(),
                                    segment.offsets().next(),
                                    segment.bytes()))
                    .toList();
        } catch (LogUnavailableException _) {
            return List.of();
        }
    }
}
