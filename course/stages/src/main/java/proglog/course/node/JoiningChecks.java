package proglog.course.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;

/// Stage three-nodes: the leader makes voters of the nodes that gossip finds.
public abstract class JoiningChecks extends NodeChecks {

    private static final ClusterNode A = node("a");
    private static final ClusterNode B = node("b");
    private static final ClusterNode C = node("c");
    private static final String RUN =
            "Start the Roster with the tag '<raft address> <rpc address>'. On every node, call"
                    + " admit with its members() every 100 ms or so, until the node stops.";
    private static final String STOP =
            "The Roster and the thread that admits are parts, too. Close them first: interrupt that"
                    + " thread, and let admit throw its InterruptedException.";

    /// One round of the reader's admission.
    protected abstract void admit(Consensus<?> raft, Map<String, String> members) throws Exception;

    private static ClusterNode node(String name) {
        return new ClusterNode(name, name + ":8402", name + ":8400");
    }

    private static Map<String, String> tags(ClusterNode... members) {
        Map<String, String> tags = new TreeMap<>();
        Stream.of(members)
                .forEach(node ->
                        tags.put(node.name(), node.raftAddress() + " " + node.rpcAddress()));
        return tags;
    }

    /// A round on the node `on`, in a cluster of `voters` that `a` leads.
    private void round(ClusterNode on, List<ClusterNode> voters, Map<String, String> members) {
        voters.forEach(cluster::addVoter);
        cluster.step("the voters are " + names(voters));
        cluster.elect("a");
        cluster.step("%s calls admit with the members %s".formatted(on.name(), members));
        try {
            admit(cluster.start(on, null), members);
        } catch (UnsupportedOperationException unwritten) {
            throw unwritten;
        } catch (Exception failure) {
            throw cluster.story(
                    "admit has thrown " + failure,
                    "Skip a member that cannot be added. The next round tries again.",
                    failure);
        }
    }

    private static List<String> names(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::name).toList();
    }

    private void requireVoters(List<ClusterNode> expected, String advice) {
        List<ClusterNode> found = cluster.voters();
        cluster.require(
                found.stream()
                        .filter(voter -> names(expected).contains(voter.name()))
                        .allMatch(expected::contains),
                "The voters should be %s, but are %s.".formatted(expected, found),
                "A tag is the Raft address, a space, and the address for clients.");
        cluster.require(
                names(found).equals(names(expected)),
                "The voters should be %s, but are %s.".formatted(names(expected), names(found)),
                advice);
    }

    @Test
    void theLeaderAddsNewMembersOneAtATime() {
        round(A, List.of(A), tags(A, B, C));

        requireVoters(List.of(A, B, C), "Call raft.addVoter for each, and wait for its future.");
    }

    @Test
    void aFollowerAddsNoVoter() {
        round(B, List.of(A, B), tags(A, B, C));

        cluster.require(
                cluster.count("addVoter") == 0,
                "A follower has tried to add a voter.",
                "Do nothing unless raft.leadership().isSelf().");
    }

    @Test
    void aNodeThatKnowsNoClusterAddsNoVoter() {
        cluster.step("no leader has called c yet, so c knows no leader and no voter");
        round(C, List.of(A), tags(A, C));
        cluster.require(
                cluster.count("addVoter") == 0,
                "A node that does not lead has tried to add a voter.",
                "Do nothing unless raft.leadership().isSelf().");
    }

    @Test
    void aVoterIsNotAddedAgain() {
        round(A, List.of(A, B), tags(A, B));

        cluster.require(
                cluster.count("addVoter") == 0,
                "The leader has added a node that is a voter already.",
                "Skip the members that are in raft.nodes().");
    }

    @Test
    void aDeadMemberKeepsItsVote() {
        round(A, List.of(A, B, C), tags(A, B));

        requireVoters(
                List.of(A, B, C),
                "Never remove a voter. With each removal a majority needs fewer nodes, until one"
                        + " disk has the only copy.");
    }

    @Test
    void aFourthNodeJoinsWhileAVoterIsDead() {
        round(A, List.of(A, B, C), tags(A, B, node("d")));

        requireVoters(
                List.of(A, B, C, node("d")),
                "Compare the nodes in the two lists, not their numbers.");
    }

    @Test
    void aMemberThatDoesNotAnswerHoldsNoOtherUp() {
        cluster.silence("b", Integer.MAX_VALUE);

        round(A, List.of(A), tags(A, B, C));

        requireVoters(List.of(A, C), "When addVoter fails, go on with the next member.");
    }

    @Test
    void aMemberWithAnotherTagIsSkipped() {
        Map<String, String> members = tags(A, C);
        members.putAll(Map.of("b", "hello", "d", "", "e", "e:8402 e:8400 hello"));

        round(A, List.of(A), members);

        requireVoters(List.of(A, C), "Skip a member whose tag does not consist of two words.");
    }

    // Before the checks with several nodes, which busy virtual threads would starve.
    @Test
    void pausesBetweenItsRounds(@TempDir Path folder) throws IOException {
        FakeRaft raft = leader(folder).raft();
        long before = raft.questions();

        cluster.require(
                !Deadline.after(Duration.ofMillis(200))
                        .poll(Duration.ofMillis(5), () -> raft.questions() > before + 1_000),
                "The node calls admit without a pause, which keeps a core busy.",
                RUN);
    }

    @Test
    void nodesFindEachOtherAndEveryLeaderAdmitsThem(@TempDir Path folder) throws IOException {
        WatchedNode a = leader(folder);
        WatchedNode b = next(folder);
        WatchedNode c = next(folder);
        cluster.silence("b", 1);

        b.start(a);
        awaitVoters(List.of(a.self(), b.self()), RUN);
        cluster.silence("c", Integer.MAX_VALUE);
        c.start(a);
        cluster.require(
                eventually(() -> cluster.count("addVoter(c)") > 0), "a does not add c.", RUN);
        cluster.elect("no node");
        // An election lasts until b has looked at the leadership, if b looks at all.
        b.raft().isAskedWithin(Duration.ofMillis(250));
        cluster.elect("b");
        cluster.silence("c", 0);

        awaitVoters(List.of(a.self(), b.self(), c.self()), RUN);
    }

    private void awaitVoters(List<ClusterNode> expected, String advice) {
        if (!eventually(() -> cluster.voters().size() == expected.size())) {
            cluster.step("%s s pass".formatted(WatchedNode.LIMIT.toSeconds()));
        }
        requireVoters(expected, advice);
    }

    @Test
    void goesOnWhenTheClusterIsComplete(@TempDir Path folder) throws IOException {
        String advice =
                "The comparison is never finished, and must not rely on what earlier rounds have"
                        + " done. Repeat it until the node stops.";
        WatchedNode a = leader(folder);
        WatchedNode b = next(folder);
        cluster.addVoter(C);
        b.start(a);
        List<ClusterNode> all = List.of(a.self(), b.self(), C);
        awaitVoters(all, RUN);
        // Until some rounds have found nothing to do, or the node has stopped looking.
        long before = a.raft().questions();
        Deadline.after(Duration.ofMillis(300))
                .poll(Duration.ofMillis(5), () -> a.raft().questions() > before + 6);

        cluster.step("a, b and c are voters; later b loses its vote, and stays a member");
        cluster.removeVoter("b");

        awaitVoters(all, advice);
    }

    @Test
    void stopsInTheMiddleOfARound(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        CompletableFuture<Void> change = a.raft().holdChanges();
        try {
            next(folder).start(a);
            cluster.require(
                    eventually(() -> cluster.count("addVoter") > 0), "a does not add b.", RUN);
            cluster.step("b is slow to catch up, so that future does not complete");
            a.close("addVoter may take an hour, so close cannot wait for it. " + STOP);
            cluster.require(
                    soon(() -> Layout.isFreeForUdp(a.gossipSocket().getPort())),
                    "The Roster still runs after close.",
                    STOP);
            cluster.require(
                    !keepsAsking(a.raft(), Duration.ofMillis(250)),
                    "A thread still calls admit after close.",
                    STOP);
        } finally {
            change.complete(null);
        }
    }

    @Test
    void endsItsRoundsBeforeItClosesRaft(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        FakeRaft raft = a.raft();
        Duration gap = period(raft).multipliedBy(2).plusMillis(100);
        raft.beforeClose =
                () -> {
                    if (keepsAsking(raft, gap)) {
                        cluster.step("that takes a while, and further rounds call it");
                    }
                };
        a.close(STOP);
        cluster.require(
                cluster.count("further rounds") == 0,
                "Raft was closed while the rounds still used it.",
                STOP);
    }

    // The time from one round of the node to the next, up to a second.
    private static Duration period(FakeRaft raft) {
        raft.isAskedWithin(Duration.ofSeconds(1));
        long begun = System.nanoTime();
        raft.isAskedWithin(Duration.ofSeconds(1));
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    // A round that was told to end may still make its last calls, but not five times over.
    private static boolean keepsAsking(FakeRaft raft, Duration gap) {
        return IntStream.range(0, 5).allMatch(_ -> raft.isAskedWithin(gap));
    }

    @Test
    void aStartWithoutAServerLeavesNoRosterOpen(@TempDir Path folder) throws IOException {
        String advice =
                "Whichever part fails to start, close those that have, and throw the failure.";
        WatchedNode a = next(folder);
        try (var taken = new ServerSocket()) {
            taken.bind(a.rpcSocket());
            cluster.step("another program listens on a's port");
            a.start();
            throw cluster.story("The start has returned, but a cannot listen.", advice, null);
        } catch (IOException failure) {
            cluster.step("the start throws " + failure);
        }
        cluster.require(
                !a.runsRaft() && soon(() -> Layout.isFreeForUdp(a.gossipSocket().getPort())),
                "Raft or the Roster still runs after the failed start.",
                advice);
    }

    @Test
    void aStartWithoutGossipLeavesNothingOpen(@TempDir Path folder) throws IOException {
        String advice =
                "If the Roster fails to start, close the other parts, and throw the failure.";
        WatchedNode a = next(folder);

        try (var _ = new DatagramSocket(a.gossipSocket())) {
            cluster.step("another program has a's gossip port");
            a.start();
            throw cluster.story("The start has returned, but a cannot gossip.", advice, null);
        } catch (IOException failure) {
            cluster.step("the start throws " + failure);
        }

        cluster.require(
                !a.runsRaft() && eventually(() -> Layout.isFree(a.rpcSocket())),
                "Raft or the server still runs after the failed start.",
                advice);
    }
}
