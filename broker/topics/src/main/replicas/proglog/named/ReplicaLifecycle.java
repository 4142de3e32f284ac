package proglog.named;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundFailures;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.named.v1.Claim;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;
import proglog.named.v1.Recovery;

/// Makes this node's files of one partition match the catalogue: it claims, opens, closes and
/// deletes those files. Thread-safe.
///
/// The [Reconciler] only asks what is due. Each step waits for the disk or for other nodes, and
/// runs in a [Lane], one at a time.
final class ReplicaLifecycle {

    private static final Logger logger = LoggerFactory.getLogger(ReplicaLifecycle.class);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

    private final ReplicaContext node;
    private final long id;
    private final ReplicaFiles files;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile State state = new Closed(); // written under this
    private boolean wasOpen; // by the thread of the step
    private volatile boolean hasBegun; // to open the replica; by the thread of the step
    private volatile boolean wasShared; // its id, by any partitions; only ever becomes true
    private volatile Optional<LogState> known = Optional.empty(); // by the reconciler's thread
    private volatile CompletableFuture<Void> lastStep =
            CompletableFuture.completedFuture(null); // the same

    private interface Step {
        void take() throws IOException;
    }

    private sealed interface State {}

    /// The next step is due.
    private record Closed() implements State {}

    /// The last step has failed, and the next one is due at `retry`.
    private record Failed(String problem, Deadline retry) implements State {}

    /// The files have a ticket that the catalogue lacks. The step goes on in another lane.
    private record Claiming(Claim claim) implements State {}

    /// No step is due while the catalogue has `partition`.
    private record Waiting(LogState partition) implements State {}

    private record Open(Replica replica) implements State {}

    /// The files are gone. No step follows.
    private record Deleted() implements State {}

    /// The node stops. No state follows.
    private record Stopped() implements State {}

    ReplicaLifecycle(ReplicaContext node, long id) {
        this.node = node;
        this.id = id;
        this.files = ReplicaFiles.of(node.data(), id);
    }

    Optional<Replica> open() {
        return state instanceof Open(Replica replica) ? Optional.of(replica) : Optional.empty();
    }

    /// Whether the replica's files are gone, and nothing more will happen.
    boolean isDeleted() {
        return state instanceof Deleted && !isBusy();
    }

    /// Whether a step is running.
    boolean isBusy() {
        return isBusy.get();
    }

    /// Begins the step that is due, if there is one, and returns whether the replica rests. For the
    /// reconciler's thread.
    ///
    /// @param seen the partition, if the catalogue placed it on this node a moment ago
    /// @param leaderless how many of the node's partitions need a leader
    boolean look(Optional<LogState> seen, long leaderless) {
        known = seen.or(() -> known);
        boolean isShared = isShared();
        if (isBusy() || (isShared && !(state instanceof Open))) {
            return false;
        }
        // The last step may have used a later catalogue.
        Optional<LogState> partition =
                seen.flatMap(node.catalogue()::current)
                        .filter(now -> Assignments.on(now, node.name()).isPresent())
                        .or(this::wanted);
        boolean standsBack = partition.filter(this::standsBack).isPresent();
        if (state instanceof Open(Replica replica)
                && !standsBack
                && !isShared
                && partition.filter(replica::matches).isPresent()) {
            replica.configure(partition.get());
            replica.controller().look(partition.get(), leaderless);
            return replica.rest().look(partition.get());
        }
        boolean isDue =
                switch (state) {
                    case Open _ -> true;
                    case Closed _ -> !standsBack;
                    case Failed failed -> !standsBack && failed.retry().hasPassed();
                    case Waiting waiting ->
                            !standsBack && !partition.equals(Optional.of(waiting.partition()));
                    case Claiming _, Deleted _, Stopped _ -> false;
                };
        if (isDue && isBusy.compareAndSet(false, true)) {
            lastStep =
                    node.lanes()
                            .files()
                            .add(this::urgency, () -> attempt(this::step))
                            .thenCompose(_ ->
                                    state instanceof Claiming claiming
                                            ? node.lanes()
                                                    .claims()
                                                    .add(
                                                            this::urgency,
                                                            () -> attempt(() -> claim(claiming)))
                                            : CompletableFuture.completedFuture(null))
                            .whenComplete((_, _) -> {
                                isBusy.set(false);
                                node.agenda().add(id);
                            });
        }
        return false;
    }

    private boolean isShared() {
        SharedIds shared = node.catalogue().sharedIds();
        if (shared.wasEverShared(id)) {
            wasShared = true;
        }
        return shared.isShared(id);
    }

    private Urgency urgency() {
        return known.map(node::urgency)
                .orElse(Urgency.NONE)
                .atLeast(hasBegun && !(state instanceof Failed) ? Urgency.BEGUN : Urgency.NONE);
    }

    // The leader changes no other voter while it waits for this replica to catch up, and gives up
    // only on a node that does not respond. Without a leader, this replica's vote may be needed.
    private boolean standsBack(LogState partition) {
        return Assignments.on(partition, node.name()).filter(Assignments::isWithdrawn).isPresent()
                && node.reports()
                        .leader(partition)
                        .filter(one -> !one.name().equals(node.name()))
                        .isPresent();
    }

    private Optional<LogState> wanted() {
        return current().filter(partition -> Assignments.on(partition, node.name()).isPresent());
    }

    // The node knows the partition's name, unless it has only found files, or the id was shared.
    private Optional<LogState> current() {
        return known.filter(_ -> !wasShared)
                .map(node.catalogue()::current)
                .orElseGet(() ->
                        node.catalogue().state().getLogsMap().values().stream()
                                .filter(partition -> partition.getId() == id)
                                .findAny());
    }

    private void step() throws IOException {
        hasBegun = true;
        Optional<String> failure = open().flatMap(Replica::failure);
        if (state instanceof Open) {
            wasOpen = true;
            become(new Closed());
        }
        Optional<LogState> partition = wanted();
        if (isShared()) {
            become(new Closed());
            return;
        }
        if (wasShared) {
            partition = wanted(); // it may have been the one that is deleted now
            removal(partition).separate();
        }
        if (partition.isEmpty()) {
            removal(current()).discard();
            become(new Deleted());
        } else if (failure.isPresent()) {
            throw new IOException(failure.get());
        } else if (standsBack(partition.get())) {
            become(new Closed());
        } else {
            become(
                    advance(
                            partition.get(),
                            Assignments.on(partition.get(), node.name()).orElseThrow()));
        }
    }

    private void attempt(Step step) {
        try {
            if (!(state instanceof Stopped)) {
                step.take();
            }
        } catch (IOException | RuntimeException failure) {
            if (!ReplicaFiles.isFault(failure) && !(state instanceof Stopped)) {
                BackgroundFailures.report("log-replica", failure);
            }
            String reason = String.valueOf(failure.getMessage());
            if (!reason.equals(problem()) && !(state instanceof Stopped)) {
                logger.warn(
                        "the replica in {} has failed, retrying: {}", files.directory(), reason);
            }
            become(new Failed(reason, Deadline.after(AFTER_FAILURE)));
        }
    }

    private State advance(LogState partition, CopyState replica) throws IOException {
        boolean isClaimed =
                files.ticket().equals(Optional.of(replica.getTicket()))
                        && (files.hasLog() || files.isUnopened());
        if (replica.getPhase() == Phase.PHASE_SEED) {
            seed(partition, replica);
        } else if (!isClaimed && !replica.getIsLeaving()) {
            return new Claiming(PartitionEdit.claim(partition, replica, ticket(replica)));
        } else if (isClaimed && replica.getPhase() != Phase.PHASE_FENCED) {
            return open(partition, replica);
        } else {
            return new Waiting(partition);
        }
        return new Closed();
    }

    // Only a founder that has never had a ticket is known never to have voted. A ticket whose
    // proposal is in doubt is proposed again, here and in `seed`, because the first proposal may
    // still be committed.
    private long ticket(CopyState seen) throws IOException {
        Optional<Long> proposed =
                files.ticket().filter(own -> own != seen.getTicket() && !files.hasLog());
        return proposed.isPresent() ? proposed.get() : startAfresh();
    }

    private void claim(Claiming claiming) {
        node.editor().claim(claiming.claim());
        become(new Closed());
    }

    private long startAfresh() throws IOException {
        removal(current()).keepIfLastReplica();
        files.setAside();
        return files.newTicket();
    }

    private void seed(LogState partition, CopyState replica) throws IOException {
        if (!files.hasLog()) {
            throw new IOException(
                    ("the replica has no files: stop the node and copy another replica's files"
                                    + " into logs/%s, or delete the topic")
                            .formatted(files.directory().getFileName()));
        }
        Recovery recovery = History.begin(partition, node.config(partition, replica));
        Optional<Long> proposed = files.ticket();
        long ticket = proposed.isPresent() ? proposed.get() : files.newTicket();
        node.editor()
                .edit(
                        partition,
                        now ->
                                Assignments.with(
                                        History.of(now).with(recovery),
                                        node.name(),
                                        own -> own.setTicket(ticket).setPhase(Phase.PHASE_VOTER)));
    }

    private State open(LogState partition, CopyState replica) throws IOException {
        if (wasShared) {
            files.markSeparated();
        }
        try {
            if (files.hasConflictNote()) {
                throw new CorruptLogException("a leader lacked entries that are committed here");
            }
            if (files.hasDamageNote()) {
                throw new CorruptLogException("the engine has found corruption");
            }
            if (partition.getCopiesCount() > 1) {
                files.requireVote(node.config(partition, replica));
            }
            if (!(state instanceof Stopped)) {
                return opened(Replica.open(node, partition, replica));
            }
        } catch (CorruptLogException damage) {
            removal(Optional.of(partition)).repair(damage);
        } catch (IOException failure) {
            if (!files.lacksSnapshot()) {
                throw failure;
            }
            removal(Optional.of(partition))
                    .repair(new CorruptLogException("its snapshot is missing", failure));
        }
        return new Closed();
    }

    private Open opened(Replica replica) throws IOException {
        try {
            files.markOpened();
            return new Open(replica);
        } catch (IOException failure) {
            replica.close();
            throw failure;
        }
    }

    private ReplicaRemoval removal(Optional<LogState> partition) {
        return new ReplicaRemoval(node, files, partition, wasOpen);
    }

    // Closes the replica that is left behind, or that was opened too late.
    private synchronized void become(State next) {
        State left = next;
        if (!(state instanceof Stopped)) {
            left = state;
            state = next;
        }
        if (left instanceof Open(Replica replica)) {
            replica.close();
        }
    }

    /// What to tell other nodes.
    CopyReport report(boolean isDetailed) {
        return open().map(replica -> replica.report(isDetailed))
                .orElseGet(() ->
                        CopyReport.newBuilder()
                                .setProblem(
                                        node.catalogue()
                                                .sharedIds()
                                                .problem(id)
                                                .orElseGet(this::problem))
                                .setUrgency(node.agenda().urgency(id).reported())
                                .build());
    }

    private String problem() {
        return switch (state) {
            case Failed failed -> failed.problem();
            case Waiting(LogState partition)
                    when Assignments.on(partition, node.name())
                            .filter(Assignments::votes)
                            .isPresent() ->
                    "it has lost its files, and is leaving";
            case Waiting _, Closed _, Claiming _, Open _, Deleted _, Stopped _ -> "";
        };
    }

    /// Closes the replica in `lane`, and keeps its files. Until the result completes, the files may
    /// change. After that, [#look] does nothing.
    CompletableFuture<Void> close(Lane lane) {
        return CompletableFuture.allOf(
                lane.add(() -> Urgency.NONE, () -> become(new Stopped())), lastStep);
    }
}
