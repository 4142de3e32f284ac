package proglog.course.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.StateMachine;
import proglog.course.Steps;

/// What the [FakeRaft]s of a check agree on: the voters, the leader and the commands. It keeps the
/// steps for a story. For many threads; it is their lock, too.
final class FakeCluster extends Steps {

    private final Map<String, ClusterNode> voters = new TreeMap<>();
    private final Map<String, Integer> refusals = new HashMap<>();
    private final List<Bytes> commands = new ArrayList<>();
    private final List<FakeRaft> rafts = new ArrayList<>();
    private final Set<String> reached = new HashSet<>(); // the nodes that have heard from a leader
    private @Nullable Consumer<Map<String, ClusterNode>> uncommitted; // a change of the voters
    private String leader = "";
    private long term = 1L << 32; // beyond an int

    /// Starts the Raft of a node.
    ///
    /// @param machine none for a check that appends nothing
    synchronized FakeRaft start(ClusterNode self, @Nullable StateMachine<Long> machine) {
        rafts.add(new FakeRaft(this, self, machine));
        announce();
        if (voters.containsKey(self.name())) {
            rafts.getLast().catchUp(); // an engine may apply commands before its start returns
        }
        return rafts.getLast();
    }

    /// The node `name` hears from the leader. Until then it knows neither a leader nor a voter.
    synchronized void reach(String name) {
        reached.add(name);
        announce();
    }

    synchronized void addVoter(ClusterNode node) {
        voters.put(node.name(), node);
        reach(node.name());
    }

    synchronized void removeVoter(String name) {
        voters.remove(name);
        announce();
    }

    /// Puts a change of the voters into the nodes' logs, where it counts before it is committed.
    synchronized void beginChange(Consumer<Map<String, ClusterNode>> change) {
        uncommitted = change;
        announce();
    }

    /// Commits that change, or drops it.
    synchronized void endChange(boolean isCommitted) {
        if (isCommitted && uncommitted != null) {
            uncommitted.accept(voters);
            reached.addAll(voters.keySet());
        }
        uncommitted = null;
        announce();
    }

    synchronized boolean isSettled() {
        return uncommitted == null;
    }

    /// The committed voters.
    synchronized List<ClusterNode> voters() {
        return List.copyOf(voters.values());
    }

    synchronized void elect(String name) {
        step(name + " becomes the leader");
        leader = name;
        term++;
        endChange(false);
    }

    private void announce() {
        Map<String, ClusterNode> latest = new TreeMap<>(voters);
        if (uncommitted != null) {
            uncommitted.accept(latest);
        }
        for (FakeRaft raft : rafts) {
            if (reached.contains(raft.name())) {
                raft.hear(term, leader(), List.copyOf(latest.values()));
            }
        }
    }

    synchronized Optional<ClusterNode> leader() {
        return Optional.ofNullable(voters.get(leader));
    }

    synchronized long term() {
        return term;
    }

    synchronized void commit(Bytes command) {
        commands.add(command);
    }

    synchronized List<Bytes> commands() {
        return List.copyOf(commands);
    }

    /// The node `name` does not answer the next `times` attempts to make it a voter or the leader.
    synchronized void silence(String name, int times) {
        refusals.put(name, times);
    }

    /// Counts an attempt, and returns whether the node `name` answers it.
    synchronized boolean answers(String name) {
        return refusals.merge(name, -1, Integer::sum) < 0;
    }

    /// How many steps so far contain `words`.
    synchronized long count(String words) {
        return steps().stream().filter(step -> step.contains(words)).count();
    }
}
