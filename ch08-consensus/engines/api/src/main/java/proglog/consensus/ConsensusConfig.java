package proglog.consensus;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.StorageListener;

/// The configuration of a node's engine. Immutable.
///
/// @param self this node
/// @param directory where the node keeps all its state; created if it is missing
/// @param founders the first voters of a new cluster, including this node; empty for a node that
///   joins a cluster. Ignored by a node that was started before
/// @param electionTimeout how long a follower waits for its leader before it starts an election
/// @param segmentBytes the size of a segment file
/// @param snapshotBytes the most that the log grows between two snapshots. A follower that lags by
///   less gets the missing entries. A follower that lags by twice as much gets a snapshot with the
///   whole log
/// @param retainBytes the newest records of this size stay, and older segments are deleted
/// @param retainAge segments are deleted when their last record is older than this; a century or
///   more means [SegmentedLogConfig#FOREVER]
/// @param disk is notified of the log's syncs and segments; the engine atomix does not call it
/// @param catchUpRate the replication throttle in bytes/s for lagging followers while clients
///   append, on top of twice the rate of those appends; only the engine jraft has this limit
public record ConsensusConfig(
        ClusterNode self,
        Path directory,
        List<ClusterNode> founders,
        Duration electionTimeout,
        long segmentBytes,
        long snapshotBytes,
        long retainBytes,
        Duration retainAge,
        StorageListener disk,
        long catchUpRate) {

    /// The default election timeout, also of the settings and options of a node.
    public static final int ELECTION_TIMEOUT_SECONDS = 1;

    private static final Duration CENTURY = Duration.ofDays(100 * 365);

    private static final long MIB = 1024 * 1024;

    // Nine tenths of the 117 MB/s that TCP carries over gigabit Ethernet, the slowest usual network
    // between servers. On a saturated network, heartbeats and appends would wait in its queues.
    private static final long CATCH_UP_RATE = 100 * MIB;

    /// Rejects invalid values.
    public ConsensusConfig {
        founders = List.copyOf(founders);
        if (!founders.isEmpty() && !founders.contains(self)) {
            throw new IllegalArgumentException(
                    "%s is not one of the founders %s".formatted(self, founders));
        }
        require(electionTimeout.isPositive(), "electionTimeout", electionTimeout);
        require(segmentBytes > 0, "segmentBytes", segmentBytes);
        require(snapshotBytes > 0, "snapshotBytes", snapshotBytes);
        require(retainBytes > 0, "retainBytes", retainBytes);
        require(catchUpRate > 0, "catchUpRate", catchUpRate);
        require(retainAge.isPositive(), "retainAge", retainAge);
        retainAge = retainAge.compareTo(CENTURY) < 0 ? retainAge : SegmentedLogConfig.FOREVER;
    }

    /// A configuration in which followers catch up at 100 MiB/s.
    public ConsensusConfig(
            ClusterNode self,
            Path directory,
            List<ClusterNode> founders,
            Duration electionTimeout,
            long segmentBytes,
            long snapshotBytes,
            long retainBytes,
            Duration retainAge,
            StorageListener disk) {
        this(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                CATCH_UP_RATE);
    }

    /// A configuration without a [StorageListener].
    public ConsensusConfig(
            ClusterNode self,
            Path directory,
            List<ClusterNode> founders,
            Duration electionTimeout,
            long segmentBytes,
            long snapshotBytes,
            long retainBytes,
            Duration retainAge) {
        this(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                StorageListener.NONE);
    }

    private static void require(boolean holds, String setting, Object value) {
        if (!holds) {
            throw new IllegalArgumentException(
                    "%s is %s, must be more than 0".formatted(setting, value));
        }
    }

    /// The defaults: the node joins a cluster; an election timeout of one second, segments of 64
    /// MiB, a snapshot for each GiB, and no retention.
    public static ConsensusConfig of(ClusterNode self, Path directory) {
        return new ConsensusConfig(
                self,
                directory,
                List.of(),
                Duration.ofSeconds(ELECTION_TIMEOUT_SECONDS),
                64 * MIB,
                1024 * MIB,
                Long.MAX_VALUE,
                SegmentedLogConfig.FOREVER);
    }

    /// Returns a copy with these initial voters.
    public ConsensusConfig withFounders(List<ClusterNode> founders) {
        return new ConsensusConfig(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                catchUpRate);
    }

    /// Returns a copy with this election timeout.
    public ConsensusConfig withElectionTimeout(Duration electionTimeout) {
        return new ConsensusConfig(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                catchUpRate);
    }

    /// Returns a copy with this segment size, and a snapshot after each `snapshotBytes` of log.
    public ConsensusConfig withFiles(long segmentBytes, long snapshotBytes) {
        return new ConsensusConfig(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                catchUpRate);
    }

    /// Returns a copy with this retention.
    public ConsensusConfig withRetention(long retainBytes, Duration retainAge) {
        return new ConsensusConfig(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                catchUpRate);
    }

    /// Returns a copy with this listener.
    public ConsensusConfig withDisk(StorageListener disk) {
        return new ConsensusConfig(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                catchUpRate);
    }

    /// Returns a copy with this replication throttle, in bytes/s.
    public ConsensusConfig withCatchUpRate(long catchUpRate) {
        return new ConsensusConfig(
                self,
                directory,
                founders,
                electionTimeout,
                segmentBytes,
                snapshotBytes,
                retainBytes,
                retainAge,
                disk,
                catchUpRate);
    }

    /// Whether retention deletes old records at all.
    public boolean forgets() {
        return retainBytes < Long.MAX_VALUE || !retainAge.equals(SegmentedLogConfig.FOREVER);
    }
}
