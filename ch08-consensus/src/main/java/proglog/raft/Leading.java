package proglog.raft;

import java.util.Optional;

/// The role of a leader: a [Leader] as in figure 2, and what stands beside it in the thesis. Lives
/// for one term. Not thread-safe.
final class Leading implements ServerRole {

    private final ServerState state;
    private final Leader leader;
    private final LinearizableReads reads;
    private final ConfigurationChange change;
    private Optional<LeaderHandover> transfer = Optional.empty();

    private Leading(ServerState state, Leader leader) {
        this.state = state;
        this.leader = leader;
        this.reads = new LinearizableReads(state, leader);
        this.change = new ConfigurationChange(state, leader);
    }

    static Leading startTerm(ServerState state) {
        Leader leader = new Leader(state);
        leader.startTerm();
        return new Leading(state, leader);
    }

    Leader leader() {
        return leader;
    }

    LinearizableReads reads() {
        return reads;
    }

    ConfigurationChange change() {
        return change;
    }

    @Override
    public boolean heeds(Message message) {
        return !change.isOfEarlierStay(message);
    }

    boolean takesProposals() {
        return transfer.filter(LeaderHandover::isUnderWay).isEmpty();
    }

    boolean transferTo(String server) {
        boolean isPossible = state.voters().without(state.id()).contains(server);
        if (isPossible) {
            transfer = Optional.of(new LeaderHandover(state, leader, server));
        }
        return isPossible;
    }

    void tick() {
        if (leader.calls().isHeartbeatDue()) {
            leader.calls().heartbeatSent();
            leader.sendHeartbeats();
        }
    }

    /// Sends what has become possible or necessary since the last call.
    void proceed() {
        change.proceed();
        transfer.ifPresent(LeaderHandover::proceed);
        reads.proceed();
        leader.replicate();
    }

    /// Whether this server still has a vote, and a majority that follows it.
    boolean mayGoOn() {
        return !change.hasRemovedLeader() && leader.calls().hasMajority();
    }
}
