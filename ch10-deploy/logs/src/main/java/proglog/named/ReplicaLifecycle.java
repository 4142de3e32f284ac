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
/// them. For many threads.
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
    // These are written by the thread of the step.
    private volatile Optional<Replica> open = Optional.empty();
    private volatile String problem = "";
    private volatile Deadline pause = Deadline.after(Duration.ZERO);
    private volatile Optional<LogState> waitsIn =
            Optional.empty(); // nothing to do until it changes
    private volatile boolean wasOpen;
    private volatile boolean isDeleted;
    private volatile boolean isClosed; // set once, by close
    private volatile Optional<Thread> lastStep =
            Optional.empty(); // written by the reconciler's thread

    ReplicaLifecycle(ReplicaContext node, long id) {
        this.node = node;
        this.id = id;
        this.files = ReplicaFiles.of(node.data(), id);
    }

    Optional<Replica> open() {
        return open;
    }

    /// Whether its files are gone, and nothing more will happen.
    boolean isDeleted() {
        return isDeleted && !isBusy.get();
    }

    /// Begins the step that is due, if there is one. For the reconciler's thread.
    void look() {
        if (isClosed || isDeleted || isBusy.get()) {
            return;
        }
        Optional<LogState> log = wanted();
        Optional<Replica> now = open;
        boolean standsBack = log.filter(this::standsBack).isPresent();
        if (standsBack && now.isEmpty()) {
            return;
        }
        if (!standsBack && now.isPresent() && log.filter(now.get()::matches).isPresent()) {
            now.get().configure(log.get());
            now.get().controller().look(log.get());
        } else if (pause.hasPassed()
                && (log.isEmpty() || !log.equals(waitsIn))
                && isBusy.compareAndSet(false, true)) {
            // Not a virtual thread: a disk that hangs would hold its carrier.
            lastStep = Optional.of(Thread.ofPlatform().daemon().name("log-copy").start(this::step));
        }
    }

    // The leader changes no other voter while it waits for this one to catch up, and gives up only
    // a node that does not answer. Without a leader, this copy may have a vote that is needed.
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
            Optional<String> failure = open.flatMap(Replica::failure);
            shut();
            waitsIn = Optional.empty();
            Optional<LogState> log = wanted();
            if (log.isEmpty()) {
                discard();
                isDeleted = true;
            } else if (failure.isPresent()) {
                throw new IOException(failure.get());
            } else if (!standsBack(log.get())) {
                advance(log.get(), Assignments.on(log.get(), node.name()).orElseThrow());
            }
            problem = "";
        } catch (IOException | RuntimeException failure) {
            pause = Deadline.after(AFTER_FAILURE);
            String reason = String.valueOf(failure.getMessage());
            if (!reason.equals(problem) && !isClosed) {
                logger.warn(
                        "the copy in {} does not work, trying again: {}",
                        files.directory(),
                        reason);
            }
            problem = reason;
        } finally {
            isBusy.set(false);
            node.wakeUp().run();
        }
    }

    // The copy of an earlier generation may have records that the recovered log lacks.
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
                    "log '{}' was recovered without this copy, which is now in {}",
                    log.get().getName(),
                    files.aside());
        } else {
            files.delete();
        }
    }

    private void advance(LogState log, CopyState copy) throws IOException {
        boolean isClaimed =
                files.ticket().equals(Optional.of(copy.getTicket()))
                        && (files.hasLog() || files.isUnopened());
        if (copy.getPhase() == Phase.PHASE_SEED) {
            seed(log, copy);
        } else if (!isClaimed && !copy.getIsLeaving()) {
            claim(log, copy);
        } else if (isClaimed && copy.getPhase() != Phase.PHASE_FENCED) {
            open(log, copy);
        } else {
            waitsIn = Optional.of(log);
        }
    }

    // Only a founder that has never had a ticket is known never to have voted. A ticket whose
    // proposal is in doubt is proposed again, here and in `seed`, for that may still be committed.
    private void claim(LogState log, CopyState seen) throws IOException {
        Optional<Long> proposed =
                files.ticket().filter(own -> own != seen.getTicket() && !files.hasLog());
        if (proposed.isEmpty()) {
            keepIfLastCopy();
            files.setAside();
        }
        long ticket = proposed.isPresent() ? proposed.get() : files.newTicket();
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

    private void seed(LogState log, CopyState copy) throws IOException {
        if (!files.hasLog()) {
            throw new IOException(
                    "it has no files: stop the node and copy those of another into logs/%s, or delete the log"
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

    private void open(LogState log, CopyState copy) throws IOException {
        node.opening().acquireUninterruptibly();
        try {
            if (files.hasConflictNote()) {
                throw new CorruptLogException("a leader lacked entries that are committed here");
            }
            if (files.hasDamageNote()) {
                throw new CorruptLogException("the engine has found damage");
            }
            if (log.getCopiesCount() > 1) {
                files.requireVote(node.config(log, copy));
            }
            if (!isClosed) {
                open = Optional.of(Replica.open(node, log, copy));
                files.markOpened();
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
        if (isClosed) {
            shut();
        }
    }

    // A leader without this copy has every acknowledged record. Until there is one, these files may
    // be the only ones with some record.
    private void repair(LogState log, CorruptLogException damage) throws IOException {
        if (log.getCopiesCount() < Placement.COPIES
                || node.reports()
                        .leader(log)
                        .filter(leader -> !leader.name().equals(node.name()))
                        .isEmpty()) {
            throw new IOException(
                    "its files are damaged, and no other copy leads: " + damage.getMessage(),
                    damage);
        }
        if (files.hasConflictNote()) {
            keepIfLastCopy();
            return;
        }
        files.setAside();
        LogMetrics.countDamage(node.telemetry().meter(), log);
        logger.error(
                "the files of log '{}' are damaged, and were set aside in {}; check the disk: {}",
                log.getName(),
                files.aside(),
                damage.getMessage());
    }

    // After a conflict in the default log, the catalogue may have lost the log itself, or that this
    // node has a replica of it.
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

    private synchronized void shut() {
        Optional<Replica> left = open;
        wasOpen |= left.isPresent();
        open = Optional.empty();
        left.ifPresent(Replica::close);
    }

    /// What to tell other nodes.
    CopyReport report(boolean isDetailed) {
        return open.map(copy -> copy.report(isDetailed))
                .orElseGet(() -> CopyReport.newBuilder().setProblem(closedProblem()).build());
    }

    private String closedProblem() {
        boolean isLost =
                waitsIn.flatMap(log -> Assignments.on(log, node.name()))
                        .filter(Assignments::votes)
                        .isPresent();
        return isLost ? "it has lost its files, and is leaving" : problem;
    }

    /// Closes the log, and keeps its files. Returns the threads that do so, and that finish a step:
    /// until they have ended, the files may change. No look may follow.
    Stream<Thread> close() {
        isClosed = true;
        Thread closing = Thread.ofPlatform().daemon().name("log-close").start(this::shut);
        return Stream.concat(Stream.of(closing), lastStep.stream());
    }
}
