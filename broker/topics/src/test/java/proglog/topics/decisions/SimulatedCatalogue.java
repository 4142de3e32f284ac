package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MILLISECOND;
import static proglog.topics.decisions.Timeline.SECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.PartitionEdit;
import proglog.topics.placement.Placement;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// The default log, with the catalogue and the cluster's members. It is no Raft but one history,
/// which grows while some node leads: one that reaches a majority of the members. Each node learns
/// of the history by messages, and a proposal or its response may be lost.
final class SimulatedCatalogue {

    static final int ORIGIN = 1;

    private static final long PATIENCE = 10 * SECOND;
    private static final long ELECTION = 3 * SECOND / 2;
    private static final long REMOVAL = 4 * SECOND;

    /// @param members as a set of nodes
    record Version(int index, CatalogueState all, int members) {}

    /// The partitions that one entry changes.
    final class Draft {
        private final CatalogueState.Builder all = latest().all.toBuilder();
        private final int index = history.size();
        private boolean hasChanged;

        Optional<PartitionEntry> find(String name) {
            return Optional.ofNullable(all.getPartitionsOrDefault(name, null));
        }

        void put(PartitionEntry partition) {
            Optional<PartitionEntry> was = find(partition.getName());
            if (!was.equals(Optional.of(partition))) {
                cluster.story.tell(partition.getId(), () -> "catalogue: " + Story.of(partition));
                all.putPartitions(
                        partition.getName(), partition.toBuilder().setRevision(index).build());
                changed(
                        partition.getReplicasCount()
                                > was.map(PartitionEntry::getReplicasCount).orElse(0));
            }
        }

        void edit(PartitionEdit edit) {
            find(edit.name())
                    .filter(now -> Assignments.group(now).equals(edit.group()))
                    .map(edit.change())
                    .ifPresent(this::put);
        }

        /// Takes over what `decide` makes of the catalogue so far, by the reports of `through`.
        void decide(SimulatedProcess through, Function<Placement, CatalogueState> decide) {
            CatalogueState before = all.build();
            CatalogueState after = decide.apply(cluster.placement(through, before));
            after.getPartitionsMap().values().forEach(this::put);
            before.getPartitionsMap().values().stream()
                    .filter(partition -> !after.containsPartitions(partition.getName()))
                    .forEach(this::delete);
        }

        private void delete(PartitionEntry partition) {
            cluster.story.tell(
                    partition.getId(), () -> "catalogue: deletes " + partition.getName());
            all.removePartitions(partition.getName());
            changed(true);
        }

        void raiseFormat(int format) {
            all.setFormat(Math.max(format, all.getFormat()));
        }

        private void changed(boolean isPlacement) {
            hasChanged = true;
            if (isPlacement) {
                all.setPlacement(index);
            }
        }
    }

    private record Proposal(Consumer<Draft> change, Runnable respond) {}

    private final SimulatedCluster cluster;
    private final List<Version> history = new ArrayList<>();
    private final long[] reachedNanos;
    private List<Proposal> proposals = new ArrayList<>(); // on the leader
    private @Nullable SimulatedProcess leader;
    private long ledNanos = -ELECTION;

    SimulatedCatalogue(SimulatedCluster cluster, int nodes) {
        this.cluster = cluster;
        this.reachedNanos = new long[nodes];
        CatalogueState empty =
                CatalogueState.newBuilder()
                        .setOrigin(ORIGIN)
                        .setFormat(SimulatedNode.EARLIER_FORMAT)
                        .build();
        history.add(new Version(0, empty, (1 << nodes) - 1));
        cluster.time.every(SECOND / 4, this::beat);
    }

    Version latest() {
        return history.getLast();
    }

    Version at(int index) {
        return history.get(index);
    }

    boolean isLedBy(SimulatedProcess process) {
        return leader == process;
    }

    private int reachedBy(SimulatedProcess process) {
        int reached = 0;
        for (SimulatedNode node : cluster.nodes) {
            boolean isReached =
                    node.isRunning() && cluster.network.connects(process.index, node.index);
            reached |= isReached ? 1 << node.index : 0;
        }
        return reached;
    }

    private boolean canLead(SimulatedProcess process) {
        int members = latest().members;
        return process.cpu.isRunning()
                && (members & 1 << process.index) != 0
                && 2 * Integer.bitCount(reachedBy(process) & members) > Integer.bitCount(members);
    }

    private void beat() {
        long now = cluster.time.now();
        if (leader != null && canLead(leader)) {
            ledNanos = now;
            keepMembers(reachedBy(leader), now);
            spread(leader);
        } else if (now - ledNanos >= ELECTION) {
            List<SimulatedProcess> able = cluster.processes().filter(this::canLead).toList();
            leader = able.isEmpty() ? null : cluster.anyOf(able);
            proposals = new ArrayList<>();
            Arrays.fill(reachedNanos, now);
        }
    }

    // Beyond three members, a node that has failed is removed, and added when it returns.
    private void keepMembers(int reached, long now) {
        Version was = latest();
        int members = was.members | reached;
        for (int node = 0; node < reachedNanos.length; node++) {
            if ((reached & 1 << node) != 0) {
                reachedNanos[node] = now;
            } else if (now - reachedNanos[node] > REMOVAL && Integer.bitCount(members) > 3) {
                members &= ~(1 << node);
            }
        }
        if (members != was.members) {
            history.add(new Version(history.size(), was.all, members));
            cluster.story.tell(
                    Story.CLUSTER, () -> "the members are " + cluster.names(latest().members));
        }
    }

    private void spread(SimulatedProcess from) {
        Version version = latest();
        for (SimulatedNode node : cluster.nodes) {
            SimulatedProcess to = node.process();
            if (to != null
                    && node.disk.catalogueIndex < version.index
                    && (version.members & 1 << node.index) != 0) {
                cluster.network.send(from, to, () -> to.learn(version, () -> {}));
            }
        }
    }

    /// Tells `then` whether `process` has, in time, all that is committed now.
    void awaitCurrent(SimulatedProcess process, Consumer<Boolean> then) {
        edit(process, _ -> {}, then);
    }

    /// Proposes `change` until `process` has the result, and tells `then` whether that was in time.
    /// So `change` may be applied several times, or although this fails.
    void edit(SimulatedProcess process, Consumer<Draft> change, Consumer<Boolean> then) {
        boolean[] hasEnded = {false};
        Consumer<Boolean> end =
                isDone -> {
                    if (!hasEnded[0]) {
                        hasEnded[0] = true;
                        then.accept(isDone);
                    }
                };
        propose(process, change, end, () -> hasEnded[0], cluster.time.now() + PATIENCE);
    }

    private void propose(
            SimulatedProcess from,
            Consumer<Draft> change,
            Consumer<Boolean> end,
            BooleanSupplier hasEnded,
            long deadline) {
        if (hasEnded.getAsBoolean() || cluster.time.now() >= deadline) {
            end.accept(false);
            return;
        }
        SimulatedProcess to = leader;
        if (to != null) {
            Runnable respond =
                    () -> {
                        Version version = latest();
                        if ((version.members & 1 << from.index) != 0) {
                            cluster.network.respond(
                                    to, from, () -> from.learn(version, () -> end.accept(true)));
                        }
                    };
            cluster.network.send(from, to, () -> receive(to, new Proposal(change, respond)));
        }
        from.cpu.after(
                to == null ? SECOND / 4 : 2 * SECOND,
                () -> propose(from, change, end, hasEnded, deadline));
    }

    // The proposals that arrive while an entry is written share the next one.
    private void receive(SimulatedProcess at, Proposal proposal) {
        List<Proposal> batch = proposals;
        if (leader == at && batch.add(proposal) && batch.size() == 1) {
            long cost = cost(latest());
            at.cpu.after(
                    cluster.random.nextLong(MILLISECOND, 20 * MILLISECOND),
                    () -> at.calls.run(cost, () -> commit(at, batch)));
        }
    }

    /// The CPU time to write or to apply an entry.
    static long cost(Version version) {
        return CpuBudget.CALL + CpuBudget.PER_ITEM * version.all.getPartitionsCount();
    }

    @SuppressWarnings("ReferenceEquality") // a new leader has a new list
    private void commit(SimulatedProcess at, List<Proposal> batch) {
        if (batch != proposals) {
            return;
        }
        proposals = new ArrayList<>();
        if (canLead(at)) {
            Draft draft = new Draft();
            batch.forEach(proposal -> proposal.change.accept(draft));
            if (draft.hasChanged) {
                history.add(new Version(draft.index, draft.all.build(), latest().members));
                spread(at);
            }
            batch.forEach(proposal -> proposal.respond.run());
        }
    }
}
