package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MILLISECOND;
import static proglog.topics.decisions.Timeline.SECOND;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.PartitionEdit;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.cluster.TestEdits;
import proglog.topics.placement.Replacement;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Takes the core's steps on the models, as `Steps` and `FileSteps` do on a real node. A step has
/// several parts, between which its process may be killed.
final class SimulatedSteps {

    private static final Step.Result DONE = new Step.Done();
    private static final long CHANGE = 30 * SECOND;

    private final SimulatedProcess process;
    private final SimulatedCluster cluster;
    private final Set<List<?>> inFlight = new HashSet<>();

    SimulatedSteps(SimulatedProcess process) {
        this.process = process;
        this.cluster = process.cluster;
    }

    void begin(Step step) {
        if (!inFlight.add(List.of(step.lane(), step.id()))) {
            throw new Violation(step.id(), process.name + " has two steps in " + step.lane());
        }
        cluster.began(process, step);
        new Run(step).begin();
    }

    /// A step in flight, on a thread of its own.
    private final class Run {
        private final Step step;
        private final long id;
        private final CpuBudget.Worker thread;
        private final SimulatedDisk disk = process.node.disk;
        private final Optional<SimulatedRaft> member;
        private boolean hasEnded;

        Run(Step step) {
            this.step = step;
            this.id = step.id();
            this.thread =
                    step.work() instanceof Step.Barrier ? process.raft : process.cpu.worker(1);
            this.member = process.member(id);
        }

        void begin() {
            tell(() -> "begins " + Story.of(step.work()));
            thread.run(5 * CpuBudget.EVENT, this::take);
        }

        private void tell(Supplier<String> text) {
            if (step.lane() != Step.Lane.CHORES) {
                cluster.story.tell(id, () -> process.name + " " + text.get());
            }
        }

        private void take() {
            switch (step.work()) {
                case Step.OnFiles files -> onDisk(CpuBudget.FILES / 2, () -> change(files));
                case Step.StoreClaim(var claim) -> edit(TestEdits.storing(claim));
                case Step.Seed(var partition) -> onDisk(CpuBudget.OPEN, () -> seed(partition));
                case Step.Open open -> onDisk(CpuBudget.OPEN, () -> open(open));
                case Step.Close _ -> close();
                case Step.StartElection(long term) -> with(raft -> startElection(raft, term));
                case Step.LeadFirstTerm _ -> with(this::leadFirstTerm);
                case Step.CheckQuorum(var silence) ->
                        asLeader(role -> role.checkQuorum(silence.toNanos()));
                case Step.ProposeEntry _ -> asLeader(role -> role.propose(0));
                case Step.Transfer(var successors) -> with(raft -> transfer(raft, successors));
                case Step.ChangeVoters(var partition, var change) ->
                        with(raft -> changeVoters(raft, partition, change));
                case Step.Barrier _ -> with(this::barrier);
                case Step.Chore chore -> take(chore);
                case Step.Reassign(var lost) -> reassign(lost);
            }
        }

        // A step may fail after all of its effect, but an opening that fails closes the replica.
        private void end(Step.Result own) {
            if (!hasEnded) {
                boolean fails = !(step.work() instanceof Step.Open) && process.node.fails();
                Step.Result result = fails ? new Step.Failed("it has thrown at its end") : own;
                hasEnded = true;
                inFlight.remove(List.of(step.lane(), id));
                if (result instanceof Step.Failed(String reason)) {
                    tell(() -> "has failed %s: %s".formatted(Story.of(step.work()), reason));
                }
                process.feed(new NodeEvent.Ended(step, result));
            }
        }

        private void fail(String reason) {
            end(new Step.Failed(reason));
        }

        private Consumer<Boolean> ifDone(String otherwise, Runnable next) {
            return isDone -> {
                if (!isDone) {
                    fail(otherwise);
                } else if (!hasEnded) {
                    next.run();
                }
            };
        }

        // Files

        private void onDisk(long cost, Runnable next) {
            long sync = cluster.random.nextLong(5 * MILLISECOND);
            thread.run(cost, () -> process.cpu.after(sync, next));
        }

        private boolean cannotWrite() {
            boolean fails = (disk.isFull && cluster.random.nextBoolean()) || process.node.fails();
            if (fails) {
                fail("the disk has rejected a write");
            }
            return fails;
        }

        private void requireClosed() {
            if (process.member(id).isPresent()) {
                throw new Violation(
                        id,
                        "%s takes %s on an open replica"
                                .formatted(process.name, Story.of(step.work())));
            }
        }

        private void change(Step.OnFiles work) {
            requireClosed();
            Step.FileChange change = work.change();
            cluster.safety.changeFiles(process.node, id, () -> remove(change));
            if (change == Step.FileChange.NEW_TICKET) {
                onDisk(CpuBudget.FILES, () -> writeTicket(work.partition().orElseThrow()));
            } else if (change == Step.FileChange.COMPLETE) {
                complete(work.partition().orElseThrow());
            } else {
                end(new Step.Found(disk.view(id)));
            }
        }

        private void remove(Step.FileChange change) {
            switch (change) {
                case NONE, COMPLETE -> {}
                case NEW_TICKET, SET_ASIDE_CORRUPT, SET_ASIDE_FORMER -> disk.setAside(id);
                case KEEP_LAST -> disk.keep(id);
                case DELETE -> disk.delete(id);
                case DELETE_ALL -> {
                    disk.delete(id);
                    disk.deleteAside(id);
                }
                default -> throw new Violation(id, change + " without a shared id");
            }
        }

        private void writeTicket(PartitionEntry partition) {
            if (!cannotWrite()) {
                disk.create(id).ticket = cluster.nextNumber();
                onDisk(CpuBudget.FILES, () -> complete(partition));
            }
        }

        private void complete(PartitionEntry partition) {
            if (!cannotWrite()) {
                disk.create(id).complete(Assignments.isBorn(partition));
                onDisk(CpuBudget.FILES, () -> end(new Step.Found(disk.view(id))));
            }
        }

        private void seed(PartitionEntry partition) {
            requireClosed();
            SimulatedDisk.Directory files = disk.create(id);
            if (!disk.view(id).maySeed(Assignments.on(partition, process.name).orElseThrow())) {
                fail("its files have changed since they were inspected");
            } else if (files.isCorrupt) {
                fail("the simulator has corrupted it");
            } else if (!cannotWrite()) {
                files.seed(
                        Assignments.group(partition), process.index, cluster.time.now() / SECOND);
                files.ticket = files.ticket == 0 ? cluster.nextNumber() : files.ticket;
                long ticket = files.ticket;
                edit(partition, now -> Assignments.seedAsVoter(now, process.name, ticket));
            }
        }

        private void open(Step.Open open) {
            requireClosed();
            if (!disk.view(id).areClaimedBy(open.replica())) {
                fail("its files have changed since they were inspected");
                return;
            }
            SimulatedDisk.Directory files = disk.create(id);
            if (files.isCorrupt || (open.needsVote() && files.lacksVote && files.log.index > 0)) {
                end(new Step.Corrupt(disk.view(id), "the simulator has corrupted it"));
            } else if (!cannotWrite()) {
                boolean founds = open.replica().getPhase() == Phase.PHASE_FOUNDER;
                if (files.log.index == 0) {
                    files.log = LogEntry.founding(founds ? cluster.founders(open.partition()) : 0);
                }
                if (files.lacksVote
                        && !open.needsVote()) { // it has had no other replica to vote for
                    files.hasLostState = false;
                    files.term = files.log.term;
                    files.vote = process.index;
                }
                files.hasStore = true;
                files.wasOpen = true;
                files.hasOwner |= !founds || !Assignments.isBorn(open.partition());
                files.group = Assignments.group(open.partition());
                SimulatedRaft raft = new SimulatedRaft(process, open.partition(), files);
                cluster.safety.opens(raft, cluster.founders(open.partition()));
                process.members.put(id, raft);
                raft.start();
                onDisk(CpuBudget.FILES / 2, this::opened);
            }
        }

        private void opened() {
            if (cannotWrite()) {
                Objects.requireNonNull(process.members.remove(id)).close();
                return;
            }

            end(DONE);
            if (process.status().isOpening()) {
                long asked = cluster.time.now();
                process.calls.run(
                        0,
                        () ->
                                process.feed(
                                        new NodeEvent.CpuProbed(
                                                cluster.time.now() - asked > 50 * MILLISECOND)));
            }
        }

        private void close() {
            Optional.ofNullable(process.members.remove(id)).ifPresent(SimulatedRaft::close);
            onDisk(CpuBudget.FILES, () -> end(DONE));
        }

        // Raft

        private void with(Consumer<SimulatedRaft> work) {
            member.filter(raft -> !raft.isOver())
                    .ifPresentOrElse(work, () -> fail("the replica is closed"));
        }

        private void asLeader(Consumer<SimulatedLeader> work) {
            member.flatMap(SimulatedRaft::leading).ifPresent(work);
            end(DONE);
        }

        private void startElection(SimulatedRaft raft, long term) {
            if (raft.files.term == term) {
                raft.standForElection(term);
                raft.await(2 * SECOND, () -> raft.knowsLeaderAfter(term), _ -> end(DONE));
            } else {
                end(DONE);
            }
        }

        private void leadFirstTerm(SimulatedRaft raft) {
            raft.leadFirstTerm();
            raft.await(2 * SECOND, () -> raft.knowsLeaderAfter(0), _ -> end(DONE));
        }

        private void barrier(SimulatedRaft raft) {
            if (raft.hasVote()) {
                raft.barrier(ifDone("no majority has confirmed it", () -> end(DONE)));
            } else {
                fail("the replica is no voter");
            }
        }

        private void transfer(SimulatedRaft raft, List<String> successors) {
            SimulatedLeader role = raft.leading().orElse(null);
            if (role == null) {
                end(DONE);
                return;
            }
            successors.stream()
                    .map(cluster::index)
                    .filter(role::keepsUp)
                    .findFirst()
                    .ifPresentOrElse(
                            peer -> role.transfer(peer, ifDone("it leads on", () -> end(DONE))),
                            () -> fail("no replica can become the leader"));
        }

        private void changeVoters(SimulatedRaft raft, PartitionEntry partition, VoterStep change) {
            if (raft.leading().isEmpty()) {
                end(DONE);
                return;
            }
            current(() -> {
                Map<String, PartitionEntry> all = process.catalogue().all().getPartitionsMap();
                if (partition.equals(all.get(partition.getName()))
                        && change.isDue(
                                new ReplicaSet(partition, process.reports::of),
                                cluster.members(raft.last().voters),
                                process.reports::node)) {
                    change(raft, change, () -> edit(partition, change::after));
                } else {
                    end(DONE);
                }
            });
        }

        private void change(SimulatedRaft raft, VoterStep change, Runnable next) {
            switch (change) {
                case VoterStep.Admit(_, var node) ->
                        raft.barrier(
                                ifDone(
                                        "no majority has confirmed it",
                                        () -> vote(raft, node.name(), false, next)));
                case VoterStep.Add(_, var node) -> vote(raft, node.name(), true, next);
                case VoterStep.Remove(var name) -> vote(raft, name, false, next);
            }
        }

        private void vote(SimulatedRaft raft, String name, boolean isVoter, Runnable next) {
            int node = 1 << cluster.index(name);
            int voters = isVoter ? raft.last().voters | node : raft.last().voters & ~node;
            Consumer<Boolean> then = ifDone("Raft has not changed its voters", next);
            boolean[] hasResult = {false};
            Consumer<Boolean> once =
                    isDone -> {
                        if (!hasResult[0]) {
                            hasResult[0] = true;
                            then.accept(isDone);
                        }
                    };
            process.cpu.after(CHANGE, () -> once.accept(false));
            raft.leading()
                    .ifPresentOrElse(
                            role -> role.changeVoters(voters, once), () -> once.accept(false));
        }

        // The catalogue

        private void current(Runnable next) {
            cluster.catalogue.awaitCurrent(process, ifDone("the catalogue is unavailable", next));
        }

        private void edit(PartitionEntry partition, UnaryOperator<PartitionEntry> change) {
            edit(new PartitionEdit(partition.getName(), Assignments.group(partition), change));
        }

        private void edit(PartitionEdit edit) {
            propose(draft -> draft.edit(edit));
        }

        private void propose(Consumer<SimulatedCatalogue.Draft> change) {
            cluster.catalogue.edit(
                    process, change, ifDone("the change was not confirmed", () -> end(DONE)));
        }

        private void take(Step.Chore chore) {
            switch (chore) {
                case LOAD ->
                        current(() -> {
                            process.reports.poll();
                            end(DONE);
                        });
                case LIST_FILES -> end(new Step.Listed(disk.ids()));
                case FETCH_CATALOGUE -> fetchCatalogue();
                case REGISTER -> end(DONE);
            }
        }

        private void fetchCatalogue() {
            long own = process.catalogue().all().getPlacement();
            process.cpu.after(2 * SECOND, () -> end(DONE));
            cluster.processes()
                    .filter(peer ->
                            process.reports
                                    .of(peer.name)
                                    .filter(its -> its.getPlacement() > own)
                                    .isPresent())
                    .findFirst()
                    .ifPresentOrElse(this::fetchCatalogue, () -> end(DONE));
        }

        private void fetchCatalogue(SimulatedProcess peer) {
            Runnable respond =
                    () -> {
                        SimulatedCatalogue.Version its = peer.catalogue();
                        cluster.network.respond(
                                peer, process, () -> process.learn(its, () -> end(DONE)));
                    };
            cluster.network.send(process, peer, respond);
        }

        // The change is a compare-and-set, and is dropped if its partitions have changed since.
        private void reassign(Set<String> lost) {
            CatalogueState before = process.catalogue().all();
            CatalogueState after =
                    Replacement.of(cluster.placement(process, before), lost::contains).after();
            if (after.equals(before)) {
                end(DONE);
                return;
            }
            propose(draft ->
                    after.getPartitionsMap().values().stream()
                            .filter(now -> {
                                PartitionEntry was = before.getPartitionsOrThrow(now.getName());
                                return !was.equals(now)
                                        && draft.find(now.getName()).equals(Optional.of(was));
                            })
                            .forEach(draft::put));
        }
    }
}
