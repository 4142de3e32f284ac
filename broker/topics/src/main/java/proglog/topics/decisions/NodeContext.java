package proglog.topics.decisions;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import proglog.topics.decisions.Step.Lane;

/// What the parts of a node's core share.
///
/// @param actions of the present event
record NodeContext(
        Duration electionTimeout,
        NodeView view,
        Lanes lanes,
        Agenda agenda,
        List<NodeAction> actions) {

    /// The lanes whose steps belong to a replica.
    static final Set<Lane> REPLICA_LANES = EnumSet.complementOf(EnumSet.of(Lane.CHORES));

    void act(NodeAction action) {
        actions.add(action);
    }
}
