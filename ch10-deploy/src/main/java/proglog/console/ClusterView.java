package proglog.console;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import proglog.consensus.ClusterNode;

/// The cluster as seen by this node: its own status and those of its peers. Thread-safe.
final class ClusterView {

    /// Requests the status of nodes; the result lacks those that do not respond.
    @FunctionalInterface
    interface Peers {

        Map<String, NodeStatus> statuses(List<ClusterNode> nodes) throws InterruptedException;
    }

    private final String cluster;
    private final Supplier<NodeStatus> self;
    private final Supplier<List<ClusterNode>> voters;
    private final Peers peers;
    private final LeadershipHistory history;
    private final RecentRecords recentRecords;
    private final InstantSource clock;
    private final Map<String, NodeStatus> known =
            new ConcurrentHashMap<>(); // the last known status of each node

    ClusterView(
            String cluster,
            Supplier<NodeStatus> self,
            Supplier<List<ClusterNode>> voters,
            Peers peers,
            LeadershipHistory history,
            RecentRecords recentRecords,
            InstantSource clock) {
        this.cluster = cluster;
        this.self = self;
        this.voters = voters;
        this.peers = peers;
        this.history = history;
        this.recentRecords = recentRecords;
        this.clock = clock;
    }

    /// Requests the status of all nodes; takes as long as the slowest response.
    ClusterState now() throws InterruptedException {
        List<ClusterNode> members = voters.get();
        String name = self.get().name();
        Map<String, NodeStatus> responses =
                new TreeMap<>(
                        peers.statuses(
                                members.stream()
                                        .filter(node -> !node.name().equals(name))
                                        .toList()));
        NodeStatus own = self.get(); // read after the peers, which may be slow
        responses.put(own.name(), own);
        known.putAll(responses);
        known.keySet().retainAll(names(members, own));
        Optional<NodeStatus> leader = leader(responses.values());
        return new ClusterState(
                own.name(),
                cluster,
                clock.millis(),
                responses.values().stream().mapToLong(NodeStatus::term).max().orElse(0),
                leader.map(NodeStatus::name).orElse(""),
                nodes(members, responses, own, leader),
                history.all(),
                recentRecords.now());
    }

    private static List<String> names(List<ClusterNode> members, NodeStatus own) {
        List<String> names = new ArrayList<>();
        members.forEach(node -> names.add(node.name()));
        names.add(own.name());
        return names;
    }

    // A deposed leader still reports that it leads, but in a lower term.
    private static Optional<NodeStatus> leader(Collection<NodeStatus> answers) {
        return answers.stream()
                .filter(status -> status.role().equals("leader"))
                .max(Comparator.comparingLong(NodeStatus::term));
    }

    private List<ClusterState.Node> nodes(
            List<ClusterNode> members,
            Map<String, NodeStatus> responses,
            NodeStatus own,
            Optional<NodeStatus> leader) {
        Map<String, ClusterState.Node> nodes = new TreeMap<>();
        nodes.put(own.name(), node(own.name(), "", false, responses, leader));
        members.forEach(member ->
                nodes.put(
                        member.name(),
                        node(member.name(), member.rpcAddress(), true, responses, leader)));
        return List.copyOf(nodes.values());
    }

    private ClusterState.Node node(
            String name,
            String rpc,
            boolean hasVote,
            Map<String, NodeStatus> responses,
            Optional<NodeStatus> leader) {
        Optional<NodeStatus> status = Optional.ofNullable(known.get(name));
        return new ClusterState.Node(
                name,
                rpc,
                responses.containsKey(name),
                hasVote,
                lag(name, status, responses.values(), leader),
                status);
    }

    // How many entries `name` is behind; -1 if it never responded.
    private static long lag(
            String name,
            Optional<NodeStatus> status,
            Collection<NodeStatus> answers,
            Optional<NodeStatus> leader) {
        if (leader.filter(one -> one.name().equals(name)).isPresent()) {
            return 0;
        }
        // A leader elected after the node had failed knows nothing of it.
        boolean isHeard = answers.stream().anyMatch(answer -> answer.name().equals(name));
        if (isHeard && leader.isPresent() && leader.get().lag().containsKey(name)) {
            return leader.get().lag().get(name);
        }
        long farthest = answers.stream().mapToLong(NodeStatus::commit).max().orElse(0);
        return status.map(known -> Math.max(0, farthest - known.commit())).orElse(-1L);
    }
}
