package proglog.topics.replicas;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.consensus.Consensus;
import proglog.consensus.jraft.JRaftGroups;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.partition.Cleaner;
import proglog.topics.partition.ReplicaState;
import proglog.topics.v1.PartitionEntry;

/// Gives a replica and its engine the limits that are in force, and knows when time alone gives the
/// replica work. For one thread at a time.
final class ReplicaRetention {

    private final ReplicaContext node;
    private final long id;
    private final ReplicaState state;
    private final Consensus<?> raft;
    private CleanupPolicy chosen; // by the topic's settings
    private CleanupPolicy retained; // what the engine has
    private Optional<Instant> policyEnd = Optional.empty();

    ReplicaRetention(ReplicaContext node, PartitionEntry partition, ReplicaState state) {
        this.node = node;
        this.id = partition.getId();
        this.state = state;
        this.raft = state.engine();
        this.chosen = node.policy(partition);
        this.retained = chosen;
    }

    /// Lets the engine, which has started without limits, delete.
    void start() {
        JRaftGroups.useClock(raft, node.clock());
        state.cleaning().awaitTrims(true);
        changeEngine();
    }

    /// Notes that the settings of `partition` have changed.
    void choose(PartitionEntry partition) {
        chosen = node.policy(partition);
    }

    /// Puts the limits of this moment in force.
    void update() {
        AgeClock ages = node.catalogue().ageClock();
        long reached = node.clock().reached().toEpochMilli();
        policyEnd = chosen.nextChange(ages, reached);
        state.configure(chosen, ages, reached);
        if (!state.policy().equals(retained)) {
            changeEngine();
        }
    }

    /// The time until the engine, the `cleaner` or a hold needs the replica awake.
    Optional<Duration> alarm(Cleaner cleaner) {
        Instant now = node.clock().instant();
        return Stream.concat(
                        Stream.of(state.cleaning().nextExpiry(), cleaner.nextStep())
                                .flatMap(Optional::stream)
                                .map(time -> Duration.between(now, time)),
                        policyEnd
                                .map(end -> Duration.between(node.clock().reached(), end))
                                .stream())
                .min(Comparator.naturalOrder());
    }

    private void changeEngine() {
        JRaftGroups.changeRetention(
                raft, state.policy().applyTo(ReplicaContext.config(node.config(), id)));
        retained = state.policy();
    }
}
