package proglog.named;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;
import proglog.named.v1.Recovery;

/// Makes this node's files of one log match the catalogue: it claims, opens, closes and deletes
/// those files. Thread-safe.
///
/// The [Reconciler] only asks what is due. Each step waits for the disk or for other nodes, and
/// runs on a thread of its own, one at a time.
final class ReplicaLifecycle {

    private static final Logger logger = LoggerFactory.getLogger(ReplicaLifecycle.class);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

    private final ReplicaContext node;
    private final long id;
    private final ReplicaFiles files;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile State state = new Closed(); // written under this
    private boolean wasOpen; // by the thread of the step
    private volatile Optional<Thread> lastStep = Optional.empty(); // by the reconciler's thread

    private sealed interface State {}

    /// The next step is due.
    private record Closed() implements State {}

    /// The last step has failed, and the next one is due at `retry`.
    private record Failed(String problem, Deadline retry) implements State {}

    /// No step is due while the catalogue has `log`.
    private record Waiting(LogState log) implements State {}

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

    /// Begins the step that is due, if there is one. For the reconciler's thread.
    ///
    /// @param seen the log, if the catalogue placed it on this node a moment ago
    /// @param leaderless how many of the node's logs need a leader
    void look(Optional<LogState> seen, long leaderless) {
        if (isBusy()) {
            return;
        }
        // The last step may have used a later catalogue.
        Optional<LogState> log =
                seen.flatMap(node.catalogue()::current)
                        .filter(now -> Assignments.on(now, node.name()).isPresent())
                        .or(this::wanted);
        boolean standsBack = log.filter(this::standsBack).isPresent();
        boolean isDue =
                switch (state) {
                    case Open(Replica replica)
                            when !standsBack && log.filter(replica::matches).isPresent() -> {
                        replica.configure(log.get());
                        replica.controller().look(log.get(), leaderless);
                        yield false;
                    }
                    case Open _ -> true;
                    case Closed _ -> !standsBack;
                    case Failed failed -> !standsBack && failed.retry().hasPassed();
                    case Waiting waiting -> !standsBack && !log.equals(Optional.of(waiting.log()));
                    case Deleted _, Stopped _ -> false;
                };
        if (isDue && isBusy.compareAndSet(false, true)) {
            // This is a platform thread, because a hung disk would block a virtual thread's
            // carrier.
            lastStep = Optional.of(Thread.ofPlatform().daemon().name("log-copy").start(this::step));
        }
    }

    // The leader changes no other voter while it waits for this replica to catch up, and gives up
    // only on a node that does not respond. Without a leader, this replica's vote may be needed.
    private boolean standsBack(LogState log) {
        return Assignments.on(log, node.name()).filter(Assignments::isWithdrawn).isPresent()
                && node.reports()
                        .leader(log)
                        .filter(one -> !one.name().equals(node.name()))
                        .isPresent();
    }

    private Optional<LogState> wanted() {
        return node.catalogue().state().getLogsMap().values().stream()
                .filter(log -> log.getId() == id && Assignments.on(log, node.name()).isPresent())
                .findAny();
    }

    private void step() {
        try {
            Optional<String> failure = open().flatMap(Replica::failure);
            if (state instanceof Open) {
                wasOpen = true;
                become(new Closed());
            }
            Optional<LogState> log = wanted();
            if (log.isEmpty()) {
                discard();
                become(new Deleted());
            } else if (failure.isPresent()) {
                throw new IOException(failure.get());
            } else if (standsBack(log.get())) {
                become(new Closed());
            } else {
                become(advance(log.get(), Assignments.on(log.get(), node.name()).orElseThrow()));
            }
        } catch (IOException | RuntimeException failure) {
            String reason = String.valueOf(failure.getMessage());
            if (!reason.equals(problem()) && !(state instanceof Stopped)) {
                logger.warn(
                        "the replica in {} has failed, retrying: {}", files.directory(), reason);
            }
            become(new Failed(reason, Deadline.after(AFTER_FAILURE)));
        } finally {
            isBusy.set(false);
            node.wakeUp().run();
        }
    }

    // The replica of an earlier generation may have records that the recovered log lacks.
    private void discard() throws IOException {
        keepIfLastCopy();
        Optional<LogState> log =
                node.catalogue().state().getLogsMap().values().stream()
                        .filter(one -> one.getId() == id)
                        .findAny();
        if (log.isEmpty()) {
            files.delete();
            files.deleteAside();
        } else if (files.belongsToOtherThan(Assignments.group(log.get()))) {
            files.setAside();
            logger.warn(
                    "log '{}' was recovered without this replica, which is now in {}",
                    log.get().getName(),
                    files.aside());
        } else {
            files.delete();
        }
    }

    private State advance(LogState log, CopyState copy) throws IOException {
        boolean isClaimed =
                files.ticket().equals(Optional.of(copy.getTicket()))
                        && (files.hasLog() || files.isUnopened());
        if (copy.getPhase() == Phase.PHASE_SEED) {
            seed(log, copy);
        } else if (!isClaimed && !copy.getIsLeaving()) {
            claim(log, copy);
        } else if (isClaimed && copy.getPhase() != Phase.PHASE_FENCED) {
            return open(log, copy);
        } else {
            return new Waiting(log);
        }
        return new Closed();
    }

    // Only a founder that has never had a ticket is known never to have voted. A ticket whose
    // proposal is in doubt is proposed again, here and in `seed`, because the first proposal may
    // still be committed.
    private void claim(LogState log, CopyState seen) throws IOException {
        Optional<Long> proposed =
                files.ticket().filter(own -> own != seen.getTicket() && !files.hasLog());
        long ticket = proposed.isPresent() ? proposed.get() : startAfresh();
        node.editor()
                .edit(
                        log,
                        now ->
                                Assignments.with(
                                        now,
                                        node.name(),
                                        copy -> {
                                            if (copy.getTicket() != 0
                                                    && copy.getTicket() != ticket) {
                                                copy.setPhase(Phase.PHASE_FENCED);
                                            }
                                            copy.setTicket(ticket);
                                        }));
    }

    // Hundreds of replicas that synced at once would stall the default log, which they need next.
    private long startAfresh() throws IOException {
        node.opening().acquireUninterruptibly();
        try {
            keepIfLastCopy();
            files.setAside();
            return files.newTicket();
        } finally {
            node.opening().release();
        }
    }

    private void seed(LogState log, CopyState copy) throws IOException {
        if (!files.hasLog()) {
            throw new IOException(
                    ("the replica has no files: stop the node and copy another replica's files"
                                    + " into logs/%s, or delete the log")
                            .formatted(files.directory().getFileName()));
        }
        Recovery recovery = History.begin(log, node.config(log, copy));
        Optional<Long> proposed = files.ticket();
        long ticket = proposed.isPresent() ? proposed.get() : files.newTicket();
        node.editor()
                .edit(
                        log,
                        now ->
                                Assignments.with(
                                        History.of(now).with(recovery),
                                        node.name(),
                                        own -> own.setTicket(ticket).setPhase(Phase.PHASE_VOTER)));
    }

    private State open(LogState log, CopyState copy) throws IOException {
        node.opening().acquireUninterruptibly();
        try {
            if (files.hasConflictNote()) {
                throw new CorruptLogException("a leader lacked entries that are committed here");
            }
            if (files.hasDamageNote()) {
                throw new CorruptLogException("the engine has found corruption");
            }
            if (log.getCopiesCount() > 1) {
                files.requireVote(node.config(log, copy));
            }
            if (!(state instanceof Stopped)) {
                return opened(Replica.open(node, log, copy));
            }
        } catch (CorruptLogException damage) {
            repair(log, damage);
        } catch (IOException failure) {
            if (!files.lacksSnapshot()) {
                throw failure;
            }
            repair(log, new CorruptLogException("its snapshot is missing", failure));
        } finally {
            node.opening().release();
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

    // A leader without this replica has every acknowledged record. Until there is such a leader,
    // these files may be the only files with some record.
    private void repair(LogState log, CorruptLogException damage) throws IOException {
        LogFormat.requireKnown(damage);
        if (log.getCopiesCount() < Assignments.REPLICATION_FACTOR
                || node.reports()
                        .leader(log)
                        .filter(leader -> !leader.name().equals(node.name()))
                        .isEmpty()) {
            throw new IOException(
                    "its files are corrupt, and no other replica is the leader: "
                            + damage.getMessage(),
                    damage);
        }
        if (files.hasConflictNote()) {
            keepIfLastCopy();
            return;
        }
        files.setAside();
        DiskMetrics.countDamage(node.telemetry().meter(), log);
        logger.error(
                "the files of log '{}' are corrupt, and were set aside in {}; check the disk: {}",
                log.getName(),
                files.aside(),
                damage.getMessage());
    }

    // After a conflict in the default log, the catalogue may have lost the log itself, or the fact
    // that this node has a replica of it.
    private void keepIfLastCopy() throws IOException {
        if (files.hasLog()
                && (files.hasConflictNote()
                        || (!wasOpen && ReplicaFiles.hasDefaultLogConflict(node.data())))) {
            Path aside = files.setAsideForGood();
            logger.error(
                    "the files of {} were set aside in {}. They may be the last copy of"
                            + " acknowledged records that the cluster has lost: read them with"
                            + " `proglog log dump --records {}`, append again what is missing, and"
                            + " then delete the directory",
                    wanted().map(log -> "log '%s'".formatted(log.getName()))
                            .orElse("a log that the catalogue does not place on this node"),
                    aside,
                    aside.resolve("log"));
        }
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
        return open().map(copy -> copy.report(isDetailed))
                .orElseGet(() -> CopyReport.newBuilder().setProblem(problem()).build());
    }

    private String problem() {
        return switch (state) {
            case Failed failed -> failed.problem();
            case Waiting(LogState log)
                    when Assignments.on(log, node.name()).filter(Assignments::votes).isPresent() ->
                    "it has lost its files, and is leaving";
            case Waiting _, Closed _, Open _, Deleted _, Stopped _ -> "";
        };
    }

    /// Closes the log, and keeps its files. Returns the threads that do so, and that finish a step:
    /// until they have ended, the files may change. After that, [#look] does nothing.
    Stream<Thread> close() {
        Thread closing =
                Thread.ofPlatform().daemon().name("log-close").start(() -> become(new Stopped()));
        return Stream.concat(Stream.of(closing), lastStep.stream());
    }
}
