package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.error.LogEntryCorruptedException;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.consensus.jraft.log.EntryCodec;
import proglog.consensus.jraft.log.EntryHeader;
import proglog.consensus.jraft.log.EntryKind;
import proglog.consensus.jraft.log.LogEnd;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.StagedLog;

/// Gives JRaft access to a [RaftLog], whose owner opens and closes it. Thread-safe.
///
/// JRaft gets failures only as `false` or as a short count, and stops the node then. So this class
/// logs the reasons, and completes [RaftLog#failure].
///
/// A read that fails never returns `null`. JRaft would mistake that for an entry of term 0: a
/// follower would truncate entries that it has acknowledged, and a leader would hang.
///
/// When JRaft truncates the front of the log, the entries are only released: retention deletes
/// them. JRaft also does so when an installed snapshot is newer than the log, or contradicts it.
/// Then the snapshot's log replaces this log, after all writes that JRaft had queued before.
final class SegmentedLogStorage implements LogStorage {

    private static final Logger logger = LoggerFactory.getLogger(SegmentedLogStorage.class);
    private static final Duration READ_PATIENCE = Duration.ofSeconds(10);
    private static final Duration READ_PAUSE = Duration.ofMillis(50);

    private final RaftLog log;
    private final StagedLog staged;
    private final ReadCache reads;

    SegmentedLogStorage(RaftLog log) {
        this.log = log;
        this.staged = log.staged();
        this.reads = new ReadCache(log);
    }

    @Override
    public boolean init(LogStorageOptions options) {
        return succeeds(
                "to open the log",
                () -> {
                    for (RaftEntry entry : log.configurations()) {
                        options.getConfigurationManager().add(EntryCodec.configuration(entry));
                    }
                    return true;
                });
    }

    @Override
    public void shutdown() {}

    @Override
    public long getFirstLogIndex() {
        return log.firstIndex();
    }

    @Override
    public long getLastLogIndex() {
        return log.nextIndex() - 1;
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {

        Optional<EntryHeader> uncached = log.tail().oversized(index);
        return uncached.isPresent() && uncached.get().kind() == EntryKind.DATA
                ? new UnreadEntry(new LogId(index, uncached.get().term()))
                : read(index);
    }

    // JRaft gets the last entry for each heartbeat and each append, only to learn its term.
    private final class UnreadEntry extends LogEntry {

        UnreadEntry(LogId id) {
            super(EntryType.ENTRY_TYPE_DATA);
            setId(id);
        }

        @Override
        public ByteBuffer getData() {
            if (!super.getData().hasRemaining()) {
                LogEntry whole = read(getId().getIndex());
                if (whole == null || !whole.getId().equals(getId())) {
                    throw new LogEntryCorruptedException(
                            getId() + " was deleted while it was read");
                }
                setData(whole.getData());
            }
            return super.getData();
        }
    }

    private @Nullable LogEntry read(long index) {
        log.retention().reads().note(index);
        try {
            return log.calls().make(() -> EntryCodec.toRaft(readPatiently(index)));
        } catch (OffsetOutOfRangeException _) {
            return null;
        } catch (CommitLogException e) {
            log.failure().complete(e);
            logger.error("entry {} could not be read", index, e);
            throw new LogEntryCorruptedException(e.getMessage(), e);
        }
    }

    // The disk may recover, and the process may get file descriptors again.
    private RaftEntry readPatiently(long index) {
        Deadline deadline = Deadline.after(READ_PATIENCE);
        while (true) {
            try {
                return reads.entry(index);
            } catch (LogUnavailableException e) {
                if (log.retry().isOver() || log.failure().isDone() || !deadline.pause(READ_PAUSE)) {
                    throw e;
                }
            }
        }
    }

    @Deprecated
    @Override
    public long getTerm(long index) {
        return log.term(index);
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        return entries.isEmpty() ? 0 : log.calls().make(() -> append(entries));
    }

    private int append(List<LogEntry> entries) {
        try {
            log.append(entries.stream().map(EntryCodec::toStore).toList());
            return entries.size();
        } catch (CommitLogException | IllegalStateException e) {
            long first = entries.getFirst().getId().getIndex();
            logger.error("{} entries from {} on could not be stored", entries.size(), first, e);
            log.failure().complete(e);
            return Math.clamp(log.nextIndex() - first, 0, entries.size() - 1);
        }
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return succeeds(
                "to release the entries before " + firstIndexKept,
                () -> {
                    if (!staged.install(firstIndexKept - 1) && firstIndexKept > log.nextIndex()) {
                        logger.error(
                                "cannot release the entries before {}: the log ends before {}, and"
                                        + " there is no snapshot",
                                firstIndexKept,
                                log.nextIndex());
                        return false;
                    }
                    log.releasePrefix(firstIndexKept);
                    return true;
                });
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        return succeeds(
                "to truncate the entries after " + lastIndexKept,
                () -> {
                    log.truncateSuffix(lastIndexKept + 1);
                    return true;
                });
    }

    @Override
    public boolean reset(long nextIndex) {
        return succeeds(
                "to reset the log to entry " + nextIndex,
                () -> {
                    if (staged.install(nextIndex - 1)) {
                        return true;
                    }
                    if (nextIndex == LogEnd.START.nextIndex()) {
                        log.truncateSuffix(nextIndex);
                        return true;
                    }
                    logger.error("there is no snapshot up to entry {}", nextIndex);
                    return false;
                });
    }

    private interface Change {
        boolean run() throws IOException;
    }

    private boolean succeeds(String what, Change change) {
        return log.calls().make(() -> attempt(what, change));
    }

    private boolean attempt(String what, Change change) {
        try {
            return change.run();
        } catch (IOException | CommitLogException | IllegalArgumentException e) {
            logger.error("failed {}", what, e);
            log.failure().complete(e);
            return false;
        }
    }
}
