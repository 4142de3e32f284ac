package proglog.consensus.course;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogUnavailableException;
import proglog.raft.LogEntry;
import proglog.raft.Output;
import proglog.raft.RaftCore;

/// Stores what Raft asks for, and then has it applied and acknowledged. For Raft's thread only.
///
/// While the disk is full, everything waits, and another node is asked to lead. Raft goes on
/// meanwhile.
final class OutputStore {

    private static final Logger logger = LoggerFactory.getLogger(OutputStore.class);
    private static final long RETRY_MILLIS = 500;

    private final NodeStorage storage;
    private final Applier<?> applier;
    private final Queue<Output> unstored = new ArrayDeque<>();
    private long retryMillis; // when a full disk is tried again
    private volatile Optional<String> obstacle = Optional.empty(); // by Raft's thread

    OutputStore(NodeStorage storage, Applier<?> applier) {
        this.storage = storage;
        this.applier = applier;
    }

    /// Why the disk accepts no writes; empty while it does. Any thread may ask.
    Optional<String> obstacle() {
        return obstacle;
    }

    void add(Output output) {
        if (unstored.isEmpty() && output.snapshot().isEmpty() && isStored(output.committed())) {
            applier.apply(output.committed()); // without waiting for the sync of later entries
        }
        unstored.add(output);
    }

    private boolean isStored(List<LogEntry> entries) {
        return entries.isEmpty() || entries.getLast().index() < storage.nextIndex();
    }

    /// Stores what it can. Returns whether Raft has more to say because of that.
    boolean proceed(RaftCore raft, long nowMillis) throws IOException {
        boolean hasNews = false;
        boolean isBlocked = obstacle.isPresent() && nowMillis < retryMillis;
        while (!isBlocked && !unstored.isEmpty()) {
            Output output = unstored.element();
            isBlocked = !isWritten(output);
            if (isBlocked) {
                retryMillis = nowMillis + RETRY_MILLIS;
                giveWay(raft);
            } else {
                unstored.remove();
                output.snapshot().ifPresent(applier::restore);
                applier.apply(output.committed());
                raft.stored(output);
                hasNews |= !output.messagesOnceStored().isEmpty();
            }
        }
        return hasNews;
    }

    private boolean isWritten(Output output) throws IOException {
        try {
            storage.store(output);
        } catch (IOException | LogUnavailableException e) {
            if (!storage.isWritable()) { // a sync has failed: what the disk has is unknown
                throw e;
            }
            if (obstacle.isEmpty()) {
                logger.warn("the disk accepts no writes, retrying: {}", e.getMessage());
            }
            obstacle = Optional.of(String.valueOf(e.getMessage()));
            return false;
        }
        if (obstacle.isPresent()) {
            logger.info("the disk accepts writes again");
            obstacle = Optional.empty();
        }
        return true;
    }

    // To the follower that has most.
    private static void giveWay(RaftCore raft) {
        raft.matchIndexes().entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .ifPresent(follower -> raft.transferLeadership(follower.getKey()));
    }
}
