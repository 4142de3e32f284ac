package proglog.course.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.course.Steps;

/// What the [FakeRaft]s of a check agree on: the voters, the leader and the commands. It keeps the
/// steps for a story. For many threads; it is their lock, too.
final class FakeCluster extends Steps {

    private final Map<String, ClusterNode> voters = new HashMap<>();
    private final Map<String, Integer> refusals = new HashMap<>();
    private final List<Bytes> commands = new ArrayList<>();
    private String leader = "";
    private long term = 1L << 32; // beyond an int

    synchronized void addVoter(ClusterNode node) {
        voters.put(node.name(), node);
    }

    synchronized void removeVoter(String name) {
        voters.remove(name);
    }

    synchronized List<ClusterNode> voters() {
        return voters.values().stream().sorted(Comparator.comparing(ClusterNode::name)).toList();
    }

    synchronized void elect(String name) {
        step(name + " becomes the leader");
        leader = name;
        term++;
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
