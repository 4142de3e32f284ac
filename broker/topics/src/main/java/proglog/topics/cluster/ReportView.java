package proglog.topics.cluster;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.ReportRequest;

/// The whole report of one node, put together from the changes that its [ReportJournal] sends.
/// Thread-safe.
final class ReportView {

    /// @param report with all replicas
    /// @param changed the Raft groups whose replicas differ from the report before
    record Update(NodeReport report, Set<String> changed) {}

    private NodeReport whole = NodeReport.getDefaultInstance(); // guarded by this, as the next
    private NodeReport rest = whole; // the same without the replicas

    /// The last report without its replicas; empty before the first.
    synchronized Optional<NodeReport> last() {
        return Optional.of(rest).filter(report -> !report.equals(NodeReport.getDefaultInstance()));
    }

    /// Asks for what has changed.
    synchronized ReportRequest request(boolean isDetailed) {
        return ReportRequest.newBuilder()
                .setIsDetailed(isDetailed)
                .setEpoch(whole.getEpoch())
                .setVersion(whole.getVersion())
                .build();
    }

    /// Adds a response. Responses may overtake each other. Empty if `response` has the changes of
    /// an earlier process.
    synchronized Optional<Update> add(NodeReport response) {
        boolean isSameProcess = response.getEpoch() != 0 && response.getEpoch() == whole.getEpoch();
        if (response.getIsPartial() && !isSameProcess) {
            return Optional.empty();
        }
        NodeReport others =
                response.toBuilder().clearReplicas().clearRemoved().clearIsPartial().build();
        if (isSameProcess && (response.getVersion() < whole.getVersion() || others.equals(rest))) {
            return Optional.of(new Update(whole, Set.of()));
        }
        Map<String, ReplicaReport> before = whole.getReplicasMap();
        Set<String> changed = new HashSet<>(response.getRemovedList());
        response.getReplicasMap()
                .forEach((group, replica) -> {
                    if (!replica.equals(before.get(group))) {
                        changed.add(group);
                    }
                });
        NodeReport.Builder merged = others.toBuilder();
        if (response.getIsPartial()) {
            merged.putAllReplicas(before);
            response.getRemovedList().forEach(merged::removeReplicas);
        } else {
            before.keySet().stream()
                    .filter(group -> !response.containsReplicas(group))
                    .forEach(changed::add);
        }
        whole = merged.putAllReplicas(response.getReplicasMap()).build();
        rest = others;
        return Optional.of(new Update(whole, changed));
    }
}
