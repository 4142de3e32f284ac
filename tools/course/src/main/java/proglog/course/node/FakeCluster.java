package proglog.course.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.course.Story;

/// What the [FakeRaft]s of a check agree on: the voters, the leader and the commands. It keeps the
/// steps for a [Story]. For many threads; it is their lock, too.
final class FakeCluster {

    private static final int STEPS_SHOWN = 12;

    private final Map<String, ClusterNode> voters = new HashMap<>();
    private final Map<String, Integer> refusals = new HashMap<>();
    private final List<Bytes> commands = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private String leader = "";
    private long term;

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

    synchronized void step(String step) {
        steps.add(step);
    }

    /// How many steps so far contain `words`.
    synchronized long count(String words) {
        return steps.stream().filter(step -> step.contains(words)).count();
    }

    synchronized Story story(String broken, String advice, @Nullable Throwable cause) {
        int from = Math.max(0, steps.size() - STEPS_SHOWN);
        Story story = new Story(broken, steps.subList(from, steps.size()), advice);
        story.initCause(cause);
        return story;
    }

    void require(boolean holds, String broken, String advice) {
        if (!holds) {
            throw story(broken, advice, null);
        }
    }
}
