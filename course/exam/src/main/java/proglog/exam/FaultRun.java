package proglog.exam;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import proglog.cli.node.ProcessControl;
import proglog.consensus.ClusterNode;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Strikes a cluster with one fault after the other, while clients append and read. The cluster
/// must go on whenever a majority is well. For one thread only.
final class FaultRun {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CALM = Duration.ofSeconds(1); // between two faults

    private final Sitting sitting;
    private final PrintStream out;
    private final List<ProcessControl> paused = new ArrayList<>();
    private final List<ClusterNode> cut = new ArrayList<>(); // these lose messages
    private String progress = ""; // begins the next line

    FaultRun(Sitting sitting, PrintStream out) {
        this.sitting = sitting;
        this.out = out;
    }

    /// Returns the story of what went wrong, if anything did.
    Optional<Story> run(List<Fault> faults, Function<ClientConfig, Client> clients)
            throws InterruptedException {
        List<String> seeds = sitting.nodes().stream().map(ClusterNode::rpcAddress).toList();
        var config = new ClientConfig(seeds, sitting::connect, CALL_TIMEOUT, Sitting.LIMIT);
        Verdict verdict = new Verdict(sitting);
        List<Thread> readers = new ArrayList<>();
        try (Writers writers = new Writers(sitting.history(), Writers.STEADY, clients, config)) {
            try {
                sitting.startAll();
                sitting.awaitLeaderAmong(sitting.nodes());
                writers.startSteady();
                sitting.nodes().forEach(node -> readers.add(watch(node)));
                strike(faults);
                writers.stopSteady(Sitting.LIMIT.plus(CALL_TIMEOUT.multipliedBy(2)));
            } catch (IOException failure) {
                verdict.add(failure);
                writers.lastFailure()
                        .ifPresent(last -> verdict.add("a client has last thrown " + last));
            }
        } finally {
            readers.forEach(Thread::interrupt);
        }
        try {
            heal();
        } catch (IOException failure) {
            verdict.add(failure);
        }
        out.println("  reading the log of each node");
        return verdict.story();
    }

    private Thread watch(ClusterNode node) {
        NodeReader reader = NodeReader.connect(sitting, node);
        return Thread.ofVirtual().name("reader").start(() -> reader.watch(sitting.history()));
    }

    private void strike(List<Fault> faults) throws IOException {
        for (int i = 0; i < faults.size(); i++) {
            sitting.awaitAppend();
            sitting.hold(CALM);
            if (sitting.history().hasContradiction()) {
                return; // further faults would only blur the story
            }
            progress = "%2s of %s".formatted(i + 1, faults.size());
            strike(faults.get(i), sitting.awaitLeaderAmong(sitting.nodes()));
            sitting.hold(faults.get(i).time());
            heal();
            sitting.startAll();
        }
        sitting.awaitAppend();
    }

    private void strike(Fault fault, ClusterNode leader) throws IOException {
        ClusterNode follower = sitting.nodesBut(leader).get(fault.follower());
        String theLeader = "the leader, " + leader.name();
        String theFollower = "the follower " + follower.name();
        switch (fault.kind()) {
            case KILL_LEADER -> {
                kill(List.of(leader), theLeader);
                awaitSuccessor(leader);
            }
            case KILL_ALL -> kill(sitting.nodes(), "all nodes");
            case PAUSE_LEADER -> {
                pause(leader, theLeader);
                awaitSuccessor(leader);
            }
            case PAUSE_FOLLOWER -> {
                pause(follower, theFollower);
                sitting.awaitAppend();
            }
            case CUT_OFF_LEADER -> {
                cut(leader, sitting.nodesBut(leader), "both links of " + theLeader);
                awaitSuccessor(leader);
            }
            // Without pre-votes the two may depose each other, so no progress is asked for.
            case CUT_LINK -> {
                cut(
                        follower,
                        List.of(leader),
                        "the link between %s, and %s".formatted(theLeader, follower.name()));
                sitting.hold(CALL_TIMEOUT);
            }
            case STALE_CANDIDATE -> {
                cut(follower, sitting.nodesBut(follower), "both links of " + theFollower);
                sitting.hold(CALL_TIMEOUT);
                ClusterNode current = sitting.awaitLeaderAmong(sitting.nodesBut(follower));
                kill(List.of(current), "the leader, " + current.name());
                heal();
                awaitSuccessor(current);
            }
        }
    }

    private void announce(String fault) {
        sitting.tell(fault);
        out.printf("  %s  %s%n", progress, fault);
        progress = " ".repeat(progress.length());
    }

    private void kill(List<ClusterNode> nodes, String called) throws IOException {
        sitting.requireSound(); // a kill would hide that a node has ended by itself
        announce("kill -9 of " + called);
        sitting.cluster().kill(nodes);
    }

    private void pause(ClusterNode node, String called) throws IOException {
        announce("pause of " + called);
        Optional<Process> process = sitting.cluster().process(node);
        if (process.isPresent()) {
            paused.add(ProcessControl.ofChild(process.get()));
            paused.getLast().signal("STOP");
        }
    }

    private void cut(ClusterNode node, List<ClusterNode> others, String called) throws IOException {
        announce("cut of " + called);
        cut.add(node);
        cut.addAll(others);
        sitting.cluster().cutLinks(node, others);
        for (ClusterNode other : others) {
            sitting.cluster().cutLinks(other, List.of(node));
        }
    }

    private void awaitSuccessor(ClusterNode leader) throws IOException {
        sitting.tell(sitting.awaitLeaderAmong(sitting.nodesBut(leader)).name() + " leads");
        sitting.awaitAppend();
    }

    /// Ends every pause and every cut.
    private void heal() throws IOException {
        while (!paused.isEmpty()) {
            paused.removeLast().signal("CONT");
            sitting.tell("the pause ends");
        }
        if (!cut.isEmpty()) {
            sitting.tell("all links work again");
        }
        while (!cut.isEmpty()) {
            sitting.cluster().cutLinks(cut.removeLast(), List.of());
        }
    }
}
