package proglog.console;

import java.util.List;
import java.util.Map;

/// The status of a node, as it reports it. Immutable.
///
/// @param name the node's name
/// @param console the address of its console: host:port
/// @param role leader, follower, candidate or failed
/// @param term the highest term it knows
/// @param leader the leader of that term, or empty
/// @param commit its commit index
/// @param applied the index it has applied
/// @param last the last index in its log
/// @param snapshot the last index in its snapshot, or 0
/// @param first the lowest readable offset
/// @param next one past the highest readable offset
/// @param lag on the leader: how many entries each node is behind
/// @param segments the segments of its log, the oldest first
/// @param pace throughput and append latency
/// @param disk the file system with its data
record NodeStatus(
        String name,
        String console,
        String role,
        long term,
        String leader,
        long commit,
        long applied,
        long last,
        long snapshot,
        long first,
        long next,
        Map<String, Long> lag,
        List<Segment> segments,
        Pace pace,
        Disk disk) {

    /// A segment of a log.
    ///
    /// @param first its first entry
    /// @param next one past its last entry
    /// @param bytes its size on disk
    record Segment(long first, long next, long bytes) {}

    /// Throughput and append latency of the last few seconds.
    ///
    /// @param appended records appended per second
    /// @param bytes bytes appended per second
    /// @param read records read per second
    /// @param median median append latency in seconds; 0 without appends
    /// @param slowest 99th percentile of append latency in seconds; 0 without appends
    record Pace(double appended, double bytes, double read, double median, double slowest) {

        /// No appends and no reads.
        static final Pace NONE = new Pace(0, 0, 0, 0, 0);
    }

    /// The file system with a node's data.
    ///
    /// @param free the bytes that the node may still write
    /// @param total its size in bytes; 0 if the node does not tell
    record Disk(long free, long total) {

        /// Nothing is known.
        static final Disk UNKNOWN = new Disk(0, 0);
    }

    NodeStatus {
        lag = Map.copyOf(lag);
        segments = List.copyOf(segments);
    }
}
