package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MILLISECOND;
import static proglog.topics.decisions.Timeline.SECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import proglog.consensus.ClusterNode;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;

/// What `OwnReport` and `NodeStatuses` do for a process: it reports its replicas, polls the other
/// nodes, and takes a node as down that refuses a call or is silent.
final class SimulatedReports {

    private static final long PATIENCE = 2 * SECOND;
    private static final long FRESH = 200 * MILLISECOND;

    /// @param changes the groups in the order of their changes, of which `version` had happened
    private record Response(NodeReport report, List<String> changes, int version) {}

    /// One call in flight to a node.
    private static final class Turn {
        private int number;
        private boolean isInFlight;
        private boolean isRepeated;

        boolean begin(boolean repeats) {
            boolean isFirst = !isInFlight;
            isRepeated = !isFirst && (isRepeated || repeats);
            isInFlight = true;
            return isFirst;
        }

        boolean end(int own) {
            boolean isOwn = own == number;
            if (isOwn) {
                number++;
                isInFlight = false;
            }
            return isOwn;
        }
    }

    private static final class Other {
        private final Turn poll = new Turn();
        private final Turn notice = new Turn();
        private Response last = new Response(NodeReport.getDefaultInstance(), List.of(), 0);
        private long askedNanos;
        private long storedNanos;
        private boolean isUp;
    }

    private final SimulatedProcess process;
    private final SimulatedCluster cluster;
    private final Other[] others;
    private final Map<Long, ReplicaStatus> statuses = new HashMap<>();
    private final Set<Long> awake = new HashSet<>();
    private final Map<String, ReplicaReport> replicas = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private Response own;
    private int members; // as of the last poll
    private long freshUntil;
    private boolean isStopping;

    SimulatedReports(SimulatedProcess process) {
        this.process = process;
        this.cluster = process.cluster;
        this.others = new Other[cluster.nodes.size()];
        Arrays.setAll(others, _ -> new Other());
        NodeReport first =
                NodeReport.newBuilder()
                        .setEpoch(cluster.nextNumber())
                        .setFormat(process.format)
                        .build();
        this.own = new Response(first, changes, 0);
    }

    List<ClusterNode> members() {
        return cluster.members(members);
    }

    Optional<ClusterNode> node(String name) {
        return members().stream().filter(node -> node.name().equals(name)).findAny();
    }

    /// The last report of the node `name`; empty if it is down.
    Optional<NodeReport> of(String name) {
        return of(others[cluster.index(name)]);
    }

    private static Optional<NodeReport> of(Other other) {
        return other.isUp ? Optional.of(other.last.report) : Optional.empty();
    }

    Optional<ReplicaStatus> status(long id) {
        return Optional.ofNullable(statuses.get(id));
    }

    // The own report

    void publish(long id, Optional<ReplicaStatus> now) {
        ReplicaStatus was = now.isPresent() ? statuses.put(id, now.get()) : statuses.remove(id);
        var _ = now.filter(ReplicaStatus::isAwake).isPresent() ? awake.add(id) : awake.remove(id);
        if (was != null && !now.map(ReplicaStatus::group).equals(Optional.of(was.group()))) {
            replicas.remove(was.group());
            changes.add(was.group());
        }
        now.ifPresent(status -> refresh(id, status));
    }

    private void refresh(long id, ReplicaStatus status) {
        SimulatedRaft member = process.members.get(id);
        ReplicaReport report = status.report();
        if (member != null) {
            boolean isInSync =
                    status.sync().isInSync(cluster.time.now(), process.status().polledAt());
            ReplicaReport.Builder said =
                    report.toBuilder().setIsOrphaned(status.isOrphaned()).setIsBehind(!isInSync);
            report = member.describe(said).build();
        } else if (report.getIsOpen()) {
            report = ReplicaReport.getDefaultInstance();
        }
        if (!report.equals(replicas.put(status.group(), report))) {
            changes.add(status.group());
        }
    }

    void stop() {
        isStopping = true;
        announce();
    }

    private void respond(Consumer<Response> respond) {
        boolean isStale = cluster.time.now() >= freshUntil;
        freshUntil = isStale ? cluster.time.now() + FRESH : freshUntil;
        process.calls.run(
                CpuBudget.CALL + (isStale ? 5 * CpuBudget.PER_ITEM * awake.size() : 0),
                () -> {
                    if (isStale) {
                        awake.forEach(id -> refresh(id, status(id).orElseThrow()));
                    }
                    respond.accept(response());
                });
    }

    private Response response() {
        NodeReport was = own.report;
        long placement = process.catalogue().all().getPlacement();
        boolean isOpening = process.status().isOpening();
        if (own.version < changes.size()
                || was.getPlacement() != placement
                || was.getIsOpening() != isOpening
                || was.getIsStopping() != isStopping) {
            NodeReport report =
                    NodeReport.newBuilder()
                            .setEpoch(was.getEpoch())
                            .setFormat(was.getFormat())
                            .setPlacement(placement)
                            .setIsOpening(isOpening)
                            .setIsStopping(isStopping)
                            .putAllReplicas(replicas)
                            .build();
            own = new Response(report, changes, changes.size());
        }
        return own;
    }

    // The reports of all nodes

    void poll() {
        members = process.catalogue().members();
        cluster.forEach(~members, this::drop);
        cluster.forEach(members, node -> poll(node, false));
    }

    private void poll(int node, boolean isNews) {
        Other other = others[node];
        if ((members & 1 << node) == 0 || !other.poll.begin(isNews)) {
            return;
        }
        int number = other.poll.number;
        long asked = cluster.time.now();
        SimulatedProcess peer = cluster.nodes.get(node).process();
        if (peer == process) {
            respond(response -> store(node, number, response, asked));
            return;
        } else if (peer == null && cluster.network.connects(process.index, node)) {
            process.cpu.after(MILLISECOND, () -> fail(node, number, false));
            return;
        } else if (peer != null) {
            Consumer<Response> receive =
                    response ->
                            process.calls.run(
                                    CpuBudget.CALL, () -> store(node, number, response, asked));
            Consumer<Response> reply =
                    response ->
                            cluster.network.respond(peer, process, () -> receive.accept(response));
            cluster.network.send(process, peer, () -> peer.reports.respond(reply));
        }
        process.cpu.after(process.peer(node).timeout(asked), () -> fail(node, number, true));
    }

    private void store(int node, int number, Response response, long asked) {
        Other other = others[node];
        if (!other.poll.end(number)) {
            return;
        }
        Set<String> groups = changed(other.last, response);
        if (!other.isUp) {
            tell(node, "up");
        }
        other.last = response;
        other.isUp = true;
        other.askedNanos = asked;
        other.storedNanos = cluster.time.now();
        if (!groups.isEmpty()) { // the whole report is put together again
            process.calls.run(CpuBudget.PER_ITEM * response.report.getReplicasCount(), () -> {});
        }
        reported(node, groups);
        repeat(node);
    }

    private static Set<String> changed(Response was, Response now) {
        boolean isSameProcess = was.report.getEpoch() == now.report.getEpoch();
        if (isSameProcess && was.version == now.version) {
            return Set.of();
        }
        Map<String, ReplicaReport> before = was.report.getReplicasMap();
        Map<String, ReplicaReport> after = now.report.getReplicasMap();
        Set<String> groups =
                new HashSet<>(now.changes.subList(isSameProcess ? was.version : 0, now.version));
        if (!isSameProcess) {
            groups.addAll(before.keySet());
        }
        groups.removeIf(group -> Objects.equals(before.get(group), after.get(group)));
        return Collections.unmodifiableSet(groups);
    }

    // A node whose report is late keeps its last one for some seconds, if it responds to other
    // calls.
    private void fail(int node, int number, boolean isLate) {
        Other other = others[node];
        if (other.poll.end(number)) {
            long now = cluster.time.now();
            if (!isLate
                    || now - process.peer(node).heardNanos >= PATIENCE / 2
                    || now - other.storedNanos > 3 * PATIENCE) {
                drop(node);
            }
            repeat(node);
        }
    }

    private void repeat(int node) {
        if (others[node].poll.isRepeated) {
            poll(node, false);
        }
    }

    private void drop(int node) {
        if (others[node].isUp) {
            others[node].isUp = false;
            tell(node, "down");
            reported(node, Set.of());
        }
    }

    private void tell(int node, String state) {
        if (node != process.index) {
            cluster.story.tellBriefly(() ->
                    "%s sees that %s is %s".formatted(process.name, cluster.name(node), state));
        }
    }

    private void reported(int node, Set<String> groups) {
        long asked = others[node].askedNanos;
        process.feedLatest(
                () -> new NodeEvent.Reported(cluster.name(node), of(others[node]), groups, asked));
    }

    void announce() {
        poll(process.index, true);
        cluster.forEach(members & ~(1 << process.index), node -> announce(node, true));
    }

    private void announce(int node, boolean repeats) {
        Turn turn = others[node].notice;
        SimulatedProcess peer = cluster.nodes.get(node).process();
        if (peer == null || !others[node].isUp || !turn.begin(repeats)) {
            return;
        }
        int number = turn.number;
        Runnable end =
                () -> {
                    if (turn.end(number) && turn.isRepeated) {
                        announce(node, false);
                    }
                };
        Runnable handle =
                () -> {
                    peer.reports.poll(process.index, true);
                    cluster.network.respond(peer, process, end);
                };
        cluster.network.send(process, peer, () -> peer.calls.run(CpuBudget.CALL, handle));
        process.cpu.after(PATIENCE, end);
    }
}
