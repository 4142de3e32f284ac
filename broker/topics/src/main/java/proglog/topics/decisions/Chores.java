package proglog.topics.decisions;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.decisions.Step.Chore;
import proglog.topics.decisions.Step.Lane;
import proglog.topics.placement.Replacement;
import proglog.topics.v1.NodeReport;

/// Decides the steps that concern the whole node. On the leader of the default log, one of them
/// keeps the replicas on the nodes of the cluster: a partition has three replicas there, or one on
/// each node. Not thread-safe.
final class Chores {

    private static final List<Chore> NUMBERED = List.of(Chore.values());
    private static final long REASSIGN = NUMBERED.size(); // the number of that chore
    private static final Duration BACKOFF = Duration.ofMillis(100);
    private static final Duration STUCK_BACKOFF = Duration.ofSeconds(2);

    private final NodeView view;
    private final Lanes lanes;
    private final Duration replaceAfter;
    private final Map<Long, Long> backoffs = new HashMap<>(); // their ends, by chore number
    private boolean hasListed;
    private boolean isFullyReplicated = true;
    private List<String> fullyReplicatedOn = List.of(); // these members, if that is known

    Chores(NodeView view, Lanes lanes, Duration replaceAfter) {
        this.view = view;
        this.lanes = lanes;
        this.replaceAfter = replaceAfter;
    }

    /// The catalogue has changed.
    void changed() {
        fullyReplicatedOn = List.of();
    }

    void tick(NodeEvent.Tick tick, boolean isPeriod) {
        backoffs.values().removeIf(until -> until <= view.now);
        offer(Chore.LOAD, !view.isCurrent);
        offer(Chore.LIST_FILES, view.isCurrent && !hasListed && view.catalogue.getPlacement() != 0);
        offer(Chore.REGISTER, view.isCurrent && tick.mustRegister());
        if (isPeriod) {
            offer(Chore.FETCH_CATALOGUE, view.reports.values().stream().anyMatch(this::isAhead));
            if (view.isCurrent && tick.leadsCluster() && !backoffs.containsKey(REASSIGN)) {
                reassign(view.members.stream().map(ClusterNode::name).toList());
            }
        }
    }

    private boolean isAhead(NodeReport report) {
        return report.getPlacement() > view.catalogue.getPlacement()
                || report.getRegistryRevision() > view.catalogue.getRegistry().getRevision();
    }

    private void offer(Chore chore, boolean isDue) {
        long number = NUMBERED.indexOf(chore);
        if (isDue && !backoffs.containsKey(number)) {
            lanes.offer(Lane.CHORES, number, chore, Urgency.NONE);
        }
    }

    private void reassign(List<String> members) {
        boolean wasFullyReplicated = isFullyReplicated;
        isFullyReplicated =
                members.equals(fullyReplicatedOn)
                        || Replacement.isNeedless(view.catalogue, members);
        fullyReplicatedOn = isFullyReplicated ? members : List.of();
        // One more step ends the warning of stuck partitions.
        if (isFullyReplicated && wasFullyReplicated) {
            return;
        }
        SortedSet<String> lost = new TreeSet<>(NodeEntries.holders(view.catalogue));
        lost.removeIf(name ->
                replaceAfter.isZero()
                        || members.contains(name)
                        || !view.isSilentFor(name, replaceAfter));
        lanes.offer(Lane.CHORES, REASSIGN, new Step.Reassign(lost), Urgency.NONE);
    }

    void ended(Step step, Step.Result result) {
        hasListed |= result instanceof Step.Listed;
        if (result instanceof Step.Failed || step.work() == Chore.REGISTER) {
            backoffs.put(step.id(), view.after(step.id() == REASSIGN ? STUCK_BACKOFF : BACKOFF));
        }
    }

    /// When the first backoff ends.
    long nextNanos() {
        return backoffs.isEmpty() ? Long.MAX_VALUE : Collections.min(backoffs.values());
    }
}
