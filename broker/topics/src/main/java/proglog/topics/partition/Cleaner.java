package proglog.topics.partition;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.consensus.StoredEntry;
import proglog.consensus.jraft.LogCleaning;
import proglog.storage.DurableFiles;
import proglog.storage.ExpiryClock;
import proglog.storage.RetentionClock;
import proglog.storage.SealedStore;
import proglog.topics.catalogue.CleanupPolicy;

/// Compacts one replica, a step at a time. The node's `CleanerThread` takes the steps; any thread
/// may close it.
///
/// ```text
///   | compacted part | dirty records, in Raft's log | too young, or undecided |
///
///   1. roll a segment, so that the dirty records can be deleted later
///   2. wait for a snapshot that covers them, so that no backup is older than its compacted part
///   3. write the next compacted part into `cleaning-<id>/` (a Compaction), and sync it
///   4. rename it to `log/compacted`; the engine then deletes the segments
/// ```
///
/// Only the rename changes what the replica holds, so a crash leaves the old records or the new
/// ones. Replicas clean at different times, and no decision that is replicated depends on how far
/// they are.
///
/// Retention, trimming and the expiry of tombstones rewrite the compacted part, too. They first let
/// a tenth accumulate, because each rewrite reads the whole file.
public final class Cleaner {

    private static final Logger logger = LoggerFactory.getLogger(Cleaner.class);
    private static final long SMALL_BYTES = 8 << 20;
    private static final String SCRATCH = "cleaning";
    private static final Duration CLOSE = Duration.ofSeconds(2);

    private final String name;
    private final ReplicaState state;
    private final LogCleaning engine;
    private final CommandLog log;
    private final Path scratch;
    private final ExpiryClock clock;
    private final CompactedRetention retention;
    private final int slots;
    private final Lock stepping = new ReentrantLock();

    private volatile boolean isClosed; // only ever becomes true
    private long plannedEnd; // of the dirty records after step 1, or 0; guarded by stepping
    private Dirty dirty = new Dirty(-1, 0, Instant.EPOCH, 0, System.nanoTime()); // the same

    private volatile Optional<Settled> settled = Optional.empty(); // written under stepping

    /// A step has found nothing to do for the replica's `state`, and will not before `next`.
    private record Settled(List<?> state, Optional<Instant> next) {}

    /// The first dirty record and its entry. The records below `seenEnd` existed at `seenNanos`.
    ///
    /// Append times never decrease. So after a leader's clock was ahead for a moment, all later
    /// records have a time in the future, and only [#watched] shows that they age.
    private record Dirty(long offset, long index, Instant time, long seenEnd, long seenNanos) {

        Duration watched() {
            return Duration.ofNanos(System.nanoTime() - seenNanos);
        }
    }

    /// The cleaner of the started replica in `directory`, with a table of so many `slots`.
    public Cleaner(String name, ReplicaState state, Path directory, ExpiryClock clock, int slots)
            throws IOException {
        this.name = name;
        this.state = state;
        this.engine = state.cleaning();
        this.log = state.engine().commands().orElseThrow();
        // Two cleaners with one name would delete each other's files, and fail their passes.
        this.scratch = directory.resolve(SCRATCH + "-" + UUID.randomUUID());
        this.clock = clock;
        this.retention =
                new CompactedRetention(state, new RetentionClock(clock, state.lastAppend()));
        this.slots = slots;
        try (var leftovers = Files.newDirectoryStream(directory, SCRATCH + "*")) {
            for (Path leftover : leftovers) {
                DurableFiles.deleteDirectory(leftover);
            }
        }
    }

    /// Takes the step that is due, and returns whether that has replaced the compacted part. `pace`
    /// runs after each piece of work.
    public boolean step(Runnable pace) throws IOException {
        stepping.lock();
        try {
            return !isClosed && stepUnlessOvertaken(pace);
        } catch (IOException | RuntimeException failure) {
            if (isClosed) { // the files were closed or deleted under an abandoned step
                return false;
            }
            throw failure;
        } finally {
            stepping.unlock();
        }
    }

    private boolean stepUnlessOvertaken(Runnable pace) throws IOException {
        Optional<SealedStore> store = engine.compacted();
        try {
            CleanupPolicy policy = state.policy();
            if (!policy.compacts() && store.isEmpty()) {
                settled = Optional.empty();
                return false;
            }
            return step(
                    policy,
                    store.isPresent()
                            ? Optional.of(state.records().part(store.get()))
                            : Optional.empty(),
                    pace);
        } catch (OffsetOutOfRangeException
                | CancellationException _) { // retention, a snapshot or new settings came between
            return false;
        } catch (NotReplacedException failure) {
            throw failure.reason;
        } catch (IOException | LogUnavailableException failure) {
            if (engine.compacted().equals(store)) {
                throw failure;
            }
            return false;
        }
    }

    private boolean step(CleanupPolicy policy, Optional<CompactedPart> part, Runnable pace)
            throws IOException {
        List<?> seen = seen(policy);
        Instant began = clock.reached();
        OffsetRange visible = state.records().offsets();
        long cleanEnd = part.map(one -> one.offsets().next()).orElse(0L);
        long retained = part.isPresent() ? retention.check(policy, part.get()) : 0;
        long first = Math.max(visible.first(), engine.defersToTrims() ? 0 : retained);
        long firstDirty = Math.max(first, cleanEnd);
        boolean isDirty =
                policy.compacts()
                        && firstDirty < Math.min(visible.next(), state.transactions().recordsEnd());
        if (isDirty) {
            if (plannedEnd <= firstDirty) {
                plan(policy, part.map(one -> one.store().size()).orElse(0L), firstDirty);
            }
            long covered =
                    Math.min(
                            engine.snapshotOffset(),
                            visible.next()); // so its transactions are known
            plannedEnd =
                    plannedEnd <= firstDirty
                            ? 0
                            : state.transactions()
                                    .cleanableEnd(Math.min(plannedEnd, oldEnoughEnd(policy)));
            if (plannedEnd > covered) {
                engine.snapshotSoon();
                return false;
            }
            if (plannedEnd > firstDirty) {
                return clean(policy, part, new OffsetRange(first, plannedEnd), pace);
            }
        }
        OffsetRange left = new OffsetRange(Math.min(first, cleanEnd), cleanEnd);
        long slack = policy.tombstoneRetention().toMillis() / CleanupPolicy.SLACK;
        if (part.filter(
                        one ->
                                isWorthCutting(one, left.first(), retained)
                                        || one.tombstoneMillis() < expiredMillis(policy) - slack)
                .isPresent()) {
            return clean(policy, part, left, pace);
        }
        settled =
                Optional.of(
                        new Settled(
                                seen,
                                new CleaningTimes(policy, clock.instant())
                                        .next(
                                                Optional.of(dirty)
                                                        .filter(_ -> isDirty)
                                                        .map(this::age),
                                                isDirty
                                                        ? Duration.between(
                                                                state.lastAppend(), began)
                                                        : Duration.ZERO,
                                                part)));
        return false;
    }

    // Everything but the time on which a step depends.
    private List<?> seen(CleanupPolicy policy) {
        return List.of(
                policy,
                log.nextIndex(),
                state.records().offsets(),
                state.transactions().unstable(),
                state.transactions().recordsEnd(),
                engine.defersToTrims());
    }

    /// Whether no step is due before [#nextStep], unless the replica changes.
    public boolean isSettled() {
        CleanupPolicy policy = state.policy();
        return (!policy.compacts() && engine.compacted().isEmpty())
                || settled.filter(last -> last.state().equals(seen(policy)))
                        .filter(last -> last.next().filter(clock.instant()::isAfter).isEmpty())
                        .isPresent();
    }

    /// When time alone may make a step due; empty if it never does.
    public Optional<Instant> nextStep() {
        return settled.flatMap(Settled::next);
    }

    private Duration age(Dirty first) {
        return Collections.max(
                List.of(Duration.between(first.time(), clock.reached()), first.watched()));
    }

    // Readers see no trimmed record even before the cut.
    private boolean isWorthCutting(CompactedPart part, long first, long retained) {
        long size = part.store().size();
        return first > part.offsets().first()
                && (retained > part.offsets().first()
                        || size < SMALL_BYTES
                        || part.bytesBefore(first) >= size / CleanupPolicy.SLACK);
    }

    private long expiredMillis(CleanupPolicy policy) {
        return policy.compacts()
                ? Math.max(0, clock.reached().toEpochMilli() - policy.tombstoneAge().toMillis())
                : 0;
    }

    private void plan(CleanupPolicy policy, long cleanBytes, long firstDirty) {
        if (dirty.offset() != firstDirty) {
            StoredEntry entry = log.read(log.indexOf(firstDirty));
            dirty =
                    new Dirty(
                            firstDirty,
                            entry.index(),
                            Instant.ofEpochSecond(0, entry.timeNanos()),
                            state.records().offsets().next(),
                            System.nanoTime());
        }
        Duration age = age(dirty);
        if (!policy.isDue(cleanBytes, retention.bytes(dirty.index(), log.nextIndex()), age)) {
            return; // without a search by time
        }
        long endIndex = log.indexOf(Math.max(firstDirty, cleanableEnd(policy)));
        if (endIndex > dirty.index()
                && policy.isDue(cleanBytes, retention.bytes(dirty.index(), endIndex), age)) {
            if (endIndex > log.segments().getLast().offsets().first()) {
                engine.roll();
            }
            plannedEnd = cleanableEnd(policy);
        }
    }

    // It may include records that are not committed yet.
    private long cleanableEnd(CleanupPolicy policy) {
        return state.transactions().cleanableEnd(oldEnoughEnd(policy));
    }

    private long oldEnoughEnd(CleanupPolicy policy) {
        if (policy.minLag().isZero()) {
            return log.nextOffset();
        }
        return Math.max(
                state.records().offsetAt(clock.reached().minus(policy.minLag())),
                dirty.watched().compareTo(policy.minLag()) >= 0 ? dirty.seenEnd() : 0);
    }

    private boolean clean(
            CleanupPolicy policy, Optional<CompactedPart> part, OffsetRange offsets, Runnable pace)
            throws IOException {
        Runnable checked =
                () -> {
                    pace.run();
                    if (isClosed || !state.policy().equals(policy)) {
                        throw new CancellationException();
                    }
                };
        DurableFiles.deleteDirectory(scratch);
        Path file = Files.createDirectory(scratch).resolve(SealedStore.NAME);
        try {
            long count =
                    new Compaction(
                                    part,
                                    log,
                                    offsets,
                                    state.transactions(),
                                    clock.millis(),
                                    expiredMillis(policy),
                                    checked)
                            .writeTo(file, slots);
            checked.run();
            boolean isReplaced = replace(part, file);
            logger.debug("partition '{}': {} records are left of {}", name, count, offsets);
            return isReplaced;
        } finally {
            DurableFiles.deleteDirectory(scratch);
        }
    }

    public CompactedRetention retention() {
        return retention;
    }

    private boolean replace(Optional<CompactedPart> part, Path file) throws NotReplacedException {
        try {
            return engine.replace(part.map(CompactedPart::store), file);
        } catch (IOException failure) {
            throw new NotReplacedException(failure);
        }
    }

    // After a failed rename the engine opens the old part again, which then looks like a new one.
    private static final class NotReplacedException extends IOException {

        private final IOException reason;

        NotReplacedException(IOException reason) {
            super(reason);
            this.reason = reason;
        }
    }

    /// The size of the temporary files of the step that is running.
    public long scratchBytes() {
        return Stream.ofNullable(scratch.toFile().listFiles())
                .flatMap(Stream::of)
                .mapToLong(File::length)
                .sum();
    }

    public void close() {
        close(CLOSE);
    }

    /// Ends a step that is running, and abandons it after `patience`. No step follows.
    ///
    /// An abandoned step cannot harm a replica that is opened in the same directory: each cleaner
    /// has its own scratch directory, and a closed engine replaces no compacted part.
    void close(Duration patience) {
        isClosed = true;
        if (Uninterruptibles.tryLockUninterruptibly(stepping, patience)) {
            stepping.unlock();
        } else {
            logger.warn(
                    "partition '{}' is closed during a cleaning that hangs; check the disk", name);
        }
    }
}
