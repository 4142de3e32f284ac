package proglog.topics.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.topics.v1.NodeReport;

/// Decides whether a leader saves a position under its owner. A node of an earlier version looks a
/// position up by its name alone, so until the last such node is upgraded, leaders save it there.
/// Thread-safe.
///
/// Unlike the [FormatGate], it does not wait for a node that has never reported: a node that is
/// down must not open the positions to all readers. If that node returns with an earlier version,
/// it finds an older position or none, so its clients read records again, and skip none.
final class OwnerGate {

    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final Duration PAUSE = Duration.ofSeconds(1); // between two rounds of questions

    private final Supplier<List<ClusterNode>> members;
    private final ReportCalls calls;
    private Deadline nextRound = Deadline.after(Duration.ZERO); // guarded by this

    OwnerGate(Supplier<List<ClusterNode>> members, ReportCalls calls) {
        this.members = members;
        this.calls = calls;
    }

    /// Whether no member has last reported an earlier version. It may wait for [#PATIENCE].
    boolean keepsOwners() {
        List<ClusterNode> nodes = members.get();
        Map<String, NodeReport> heard = calls.lastHeard();
        NodeReport none = NodeReport.getDefaultInstance();
        List<ClusterNode> doubtful =
                nodes.stream()
                        .filter(node -> !heard.getOrDefault(node.name(), none).getKnowsOwners())
                        .toList();
        if (doubtful.isEmpty()) {
            return true;
        }
        ask(doubtful);
        Map<String, NodeReport> now = calls.lastHeard();
        return doubtful.stream()
                .filter(node -> now.containsKey(node.name()))
                .allMatch(node -> now.getOrDefault(node.name(), none).getKnowsOwners());
    }

    // The nodes of a cluster without topics do not poll each other.
    private synchronized void ask(List<ClusterNode> nodes) {
        if (nextRound.remainingNanos() <= 0) {
            nodes.stream()
                    .map(node -> calls.ask(node, PATIENCE))
                    .toList()
                    .forEach(CompletableFuture::join);
            nextRound = Deadline.after(PAUSE);
        }
    }
}
