package proglog.topics;

import io.grpc.stub.StreamObserver;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.background.BackgroundFailures;
import proglog.consensus.Consensus;
import proglog.consensus.jraft.JRaftGroups;
import proglog.storage.PortableFiles;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.BackupCallsGrpc;
import proglog.topics.v1.BackupLease;
import proglog.topics.v1.BackupLeased;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.PinRequest;
import proglog.topics.v1.PinResponse;
import proglog.topics.v1.ReadPinnedRequest;
import proglog.topics.v1.ReadPinnedResponse;

/// This node's part in the backups that are running: it holds back proposals, and keeps snapshots
/// of its replicas in the directory `pinned`. Thread-safe.
///
/// A snapshot consists of hard links, so it takes room only once the replica deletes those files.
/// The node deletes the snapshots of a backup when its lease ends, or when the disk needs that
/// room.
final class PinnedSnapshots extends BackupCallsGrpc.BackupCallsImplBase {

    /// The id of the default log among those of partitions.
    static final long DEFAULT_LOG = 0;

    private static final Logger logger = LoggerFactory.getLogger(PinnedSnapshots.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final int THREADS = 4;

    private final Routes routes;
    private final ReplicaContext node;
    private final Path root;
    private final AtomicLong folders = new AtomicLong(); // counts them, for their names
    private final Map<Long, BackupShare> backups = new ConcurrentHashMap<>();
    private final Queue<PinnedSnapshot> discarded = new ConcurrentLinkedQueue<>();
    // These are platform threads, because a hung disk would block all carriers of virtual ones.
    private final ThreadPoolExecutor linkers =
            new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    1,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("log-pin").factory());

    /// Deletes the snapshots that an earlier process has left.
    PinnedSnapshots(Routes routes) {
        this.routes = routes;
        this.node = routes.node();
        this.root = node.data().resolve("pinned");
        linkers.allowCoreThreadTimeOut(true);
        try {
            for (File left : Objects.requireNonNullElse(root.toFile().listFiles(), new File[0])) {
                PortableFiles.deleteTree(left.toPath());
            }
        } catch (IOException failure) {
            logger.warn("the snapshots in {} cannot be deleted: {}", root, failure.toString());
        }
    }

    BackupLeased lease(BackupLease terms) {
        BackupShare share =
                backups.compute(
                        terms.getBackup(),
                        (_, known) ->
                                (known == null ? new BackupShare(discarded::add) : known)
                                        .renew(terms, node.engines()::holdProposals));
        if (terms.getSourcesCount() > 0) {
            share.keepOnly(log -> terms.getSourcesOrDefault(log, "").equals(node.name()));
        }
        return BackupLeased.getDefaultInstance();
    }

    private BackupShare share(long backup) {
        return Optional.ofNullable(backups.get(backup)).orElseThrow(this::unknown);
    }

    private LogUnavailableException unknown() {
        return new LogUnavailableException(
                "node '%s' has restarted or lost touch, and no longer has the snapshot"
                        .formatted(node.name()));
    }

    PinResponse pin(PinRequest request) {
        BackupShare share = share(request.getBackup());
        Deadline deadline = Deadline.after(Duration.ofMillis(request.getWaitMillis()));
        Map<Long, CompletableFuture<Long>> indexes = new HashMap<>();
        request.getLogsMap()
                .forEach((log, generation) ->
                        indexes.put(log, pin(share, log, generation, deadline)));
        PinResponse.Builder response = PinResponse.newBuilder();
        indexes.forEach((log, index) -> {
            try {
                response.putIndexes(log, deadline.await(index));
            } catch (OutcomeUnknownException _) {
                response.putFailures(
                        log,
                        "node '%s' has not confirmed and linked it in time".formatted(node.name()));
            } catch (CommitLogException failure) {
                response.putFailures(log, String.valueOf(failure.getMessage()));
            }
        });
        return response.build();
    }

    private CompletableFuture<Long> pin(
            BackupShare share, long log, int generation, Deadline deadline) {
        Optional<Consensus<?>> raft =
                log == DEFAULT_LOG
                        ? Optional.of(node.admission().defaultLog())
                        : routes.reconciler()
                                .open(
                                        PartitionEntry.newBuilder()
                                                .setId(log)
                                                .setGeneration(generation)
                                                .build())
                                .map(replica -> replica.replicated().engine());
        if (raft.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new LogUnavailableException(
                            "node '%s' has no open replica".formatted(node.name())));
        }
        return raft.get()
                .barrier()
                .thenApplyAsync(
                        _ ->
                                share.find(log)
                                        .filter(last ->
                                                last.isOf(
                                                        generation,
                                                        JRaftGroups.appliedIndex(raft.get())))
                                        .orElseGet(() ->
                                                link(share, log, generation, raft.get(), deadline))
                                        .index(),
                        linkers);
    }

    private PinnedSnapshot link(
            BackupShare share, long log, int generation, Consensus<?> raft, Deadline deadline) {
        if (deadline.hasPassed()) { // a later round may have pinned the log by now
            throw new LogUnavailableException("the round is over");
        }
        Path folder = root.resolve(Long.toString(folders.incrementAndGet()));
        try {
            try {
                Files.createDirectories(folder);
                long index = JRaftGroups.linkSnapshot(raft, folder, deadline);
                PinnedSnapshot snapshot = new PinnedSnapshot(folder, generation, index);
                share.put(log, snapshot);
                return snapshot;
            } catch (IOException | RuntimeException failure) {
                PortableFiles.deleteTree(folder);
                throw failure;
            }
        } catch (IOException failure) {
            throw new LogUnavailableException(
                    "node '%s' cannot write it: %s".formatted(node.name(), failure));
        }
    }

    ReadPinnedResponse read(ReadPinnedRequest request) {
        PinnedSnapshot snapshot =
                share(request.getBackup())
                        .find(request.getLog())
                        .filter(found -> found.index() == request.getIndex())
                        .orElseThrow(this::unknown);
        try {
            return snapshot.read(request.getPosition());
        } catch (IOException failure) {
            var _ = share(request.getBackup()).find(request.getLog()); // it may know the reason
            throw new LogUnavailableException(
                    "node '%s' cannot read its files: %s".formatted(node.name(), failure));
        }
    }

    /// The work of a thread that ends the backups whose lease is over, and all of them if the disk
    /// needs their room.
    void run() throws InterruptedException {
        while (true) {
            Thread.sleep(TICK);
            tick();
        }
    }

    private void tick() {
        backups.forEach((backup, share) -> {
            if (share.hasExpired()) {
                share.end(String.valueOf(unknown().getMessage()));
                backups.remove(backup);
            }
        });
        try {
            deleteDiscarded();
            if (!backups.isEmpty() && discarded.isEmpty() && node.disk().needs(Long.MAX_VALUE)) {
                makeRoom(OrphanedFiles.bytes(root));
            }
        } catch (IOException failure) {
            BackgroundFailures.report("logs-pinned", failure);
        }
    }

    // Not while clients wait for a hold.
    private void deleteDiscarded() throws IOException {
        while (!discarded.isEmpty()
                && backups.values().stream().noneMatch(BackupShare::isHolding)) {
            PinnedSnapshot snapshot = discarded.remove();
            try {
                snapshot.delete();
            } catch (IOException failure) {
                discarded.add(snapshot); // behind the others
                throw failure;
            }
        }
    }

    private void makeRoom(long bytes) throws IOException {
        if (node.disk().needs(bytes)) {
            String reason =
                    ("the disk of node '%s' needs the %s KiB of deleted records that it kept for"
                                    + " the backup: copy to a faster medium, or enlarge the volume")
                            .formatted(node.name(), bytes / 1024);
            logger.warn("a backup is given up: {}", reason);
            for (BackupShare share : backups.values()) {
                share.end(reason);
            }
            deleteDiscarded();
        }
    }

    @Override
    public void lease(BackupLease terms, StreamObserver<BackupLeased> responses) {
        Calls.respond(responses, () -> lease(terms));
    }

    @Override
    public void pin(PinRequest request, StreamObserver<PinResponse> responses) {
        Calls.respond(responses, () -> pin(request));
    }

    @Override
    public void readPinned(
            ReadPinnedRequest request, StreamObserver<ReadPinnedResponse> responses) {
        Calls.respond(responses, () -> read(request));
    }
}
