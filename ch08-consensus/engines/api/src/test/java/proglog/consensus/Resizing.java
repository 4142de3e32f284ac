package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import proglog.Background;
import proglog.Deadline;

/// A cluster that grows from one voter to all and shrinks again. In the middle of each change the
/// leader, or the node that comes or goes, hangs for a moment or dies. For one thread only.
final class Resizing {

    private static final int MESSAGES = 16; // about what a change takes
    private static final Duration AWAY = Duration.ofSeconds(1);

    private final TestCluster cluster;
    private final List<String> names;
    private final Random random;
    private final Supplier<Failure> failures;
    private final List<String> voters = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();

    /// What happens in the middle of a change.
    ///
    /// @param isOfLeader otherwise of the node that comes or goes
    /// @param dies otherwise it hangs
    /// @param messages how many it sends and receives before
    record Failure(boolean isOfLeader, boolean dies, int messages) {

        static final int COUNT = 4 * MESSAGES;

        static Failure numbered(int number) {
            return new Failure(number % 2 == 0, number / 2 % 2 == 0, number / 4);
        }
    }

    private Resizing(
            TestCluster cluster, List<String> names, Random random, Supplier<Failure> failures) {
        this.failures = failures;
        this.cluster = cluster;
        this.names = names;
        this.random = random;
    }

    /// Fails with the steps so far, unless there is a leader with all records after each.
    static void run(
            Path folder,
            TestCluster.Engines engines,
            List<String> names,
            Random random,
            Supplier<Failure> failures) {
        try (TestCluster cluster =
                TestCluster.in(
                        folder,
                        engines,
                        config -> config.withElectionTimeout(Duration.ofMillis(300)))) {
            Resizing resizing = new Resizing(cluster, names, random, failures);
            try {
                resizing.growAndShrink();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(resizing.steps.toString(), e);
            }
        }
    }

    private void growAndShrink() {
        cluster.found(names.getFirst());
        voters.add(names.getFirst());
        append();
        for (String name : names.subList(1, names.size())) {
            cluster.start(name);
            voters.add(name);
            change(name);
            append();
        }
        while (voters.size() > 1) {
            String leader = cluster.leader().node().name();
            List<String> others = voters.stream().filter(name -> !name.equals(leader)).toList();
            String name = others.get(random.nextInt(others.size()));
            voters.remove(name);
            change(name);
            cluster.stop(name);
            append();
        }
    }

    private void change(String name) {
        TestNode leader = cluster.leader();
        Failure failure = failures.get();
        String victim = failure.isOfLeader() ? leader.node().name() : name;
        boolean dies = failure.dies();
        int messages = failure.messages();
        steps.add(
                "%s with %s: %s %s after %s messages"
                        .formatted(voters, name, victim, dies ? "dies" : "hangs", messages));

        Traffic traffic = cluster.traffic(victim);
        traffic.stopAfter(messages);
        CompletableFuture<Void> change = begin(leader, name);
        within(AWAY, () -> traffic.hasStopped() || change.isDone());
        if (dies) {
            cluster.stop(victim);
        }
        if (random.nextBoolean()) {
            within(AWAY, () -> cluster.nodes().stream().anyMatch(this::leadsAnew));
        }
        if (dies) {
            cluster.start(victim);
        } else {
            traffic.resume();
        }

        Background.until(() -> isMade(name) || end(begin(cluster.leader(), name)));
    }

    private boolean leadsAnew(TestNode node) {
        return node.leads() && !cluster.traffic(node.node().name()).hasStopped();
    }

    private CompletableFuture<Void> begin(TestNode leader, String name) {
        return voters.contains(name)
                ? leader.consensus().addVoter(cluster.node(name).node())
                : leader.consensus().removeVoter(name);
    }

    // It may have failed, or still be on its way: the leader is asked again.
    private static boolean end(CompletableFuture<Void> change) {
        var _ =
                change.copy()
                        .orTimeout(AWAY.toMillis(), TimeUnit.MILLISECONDS)
                        .handle((_, _) -> true)
                        .join();
        return false;
    }

    // And committed: until then, the node that goes is needed for a majority.
    private boolean isMade(String name) {
        Consensus<?> leader = cluster.leader().consensus();
        List<ClusterNode> nodes = leader.nodes();
        return nodes.stream()
                        .map(ClusterNode::name)
                        .toList()
                        .equals(voters.stream().sorted().toList())
                && leader.hasVote(cluster.node(name).node()) == voters.contains(name)
                && nodes.stream().allMatch(leader::hasVote);
    }

    private void append() {
        String text = "text " + acknowledged.size();
        cluster.append(text);
        acknowledged.add(text);
        assertThat(cluster.agreeOn(text)).containsAll(acknowledged);
    }

    private static void within(Duration most, BooleanSupplier condition) {
        Deadline deadline = Deadline.after(most);
        while (!condition.getAsBoolean() && !deadline.hasPassed()) {
            LockSupport.parkNanos(1_000_000);
        }
    }
}
