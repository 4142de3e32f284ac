package proglog.topics.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.ReportRequest;

/// The reports of this node's replicas in the order of their last changes, so that another node
/// gets only what it lacks. [ReportView] is the other end. Thread-safe.
///
/// Each change increases the *version*. Versions compare only within an *epoch*, which is random
/// for each start of the node.
public final class ReportJournal {

    private static final int MAX_REMOVED = 1024;

    private record Entry(ReplicaReport report, long version) {}

    // If a restart repeated it, other nodes would take a partial report for one that fits theirs.
    private final long epoch = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    // Guarded by this. Both maps are by the name of the Raft group.
    private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
    private final SequencedMap<String, Long> removed = new LinkedHashMap<>();
    private long version;
    private long forgotten; // the version of the last removal that is not remembered

    /// Stores what `report` returns. It is called under the journal's lock, so that an older report
    /// cannot replace a newer one.
    public synchronized void put(String group, Supplier<ReplicaReport> report) {
        ReplicaReport now = report.get();
        Entry before = entries.get(group);
        if (before != null && before.report().equals(now)) {
            return;
        }
        removed.remove(group);
        entries.putLast(group, new Entry(now, ++version));
    }

    public synchronized void remove(String group) {
        if (entries.remove(group) != null) {
            removed.putLast(group, ++version);
            if (removed.size() > MAX_REMOVED) {
                forgotten = removed.pollFirstEntry().getValue();
            }
        }
    }

    /// Adds the replicas that have changed since the version of `request`, or else all.
    public synchronized void addTo(NodeReport.Builder report, ReportRequest request) {
        boolean isPartial = request.getEpoch() == epoch && request.getVersion() >= forgotten;
        long since = isPartial ? request.getVersion() : 0;
        report.setEpoch(epoch).setVersion(version).setIsPartial(isPartial);
        for (Map.Entry<String, Entry> entry : entries.reversed().entrySet()) {
            if (entry.getValue().version() <= since) {
                break;
            }
            report.putReplicas(entry.getKey(), entry.getValue().report());
        }
        if (isPartial) {
            removed.reversed().entrySet().stream()
                    .takeWhile(gone -> gone.getValue() > since)
                    .forEach(gone -> report.addRemoved(gone.getKey()));
        }
    }
}
