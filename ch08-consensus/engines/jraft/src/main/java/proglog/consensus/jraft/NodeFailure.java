package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.consensus.engine.DirectoryOwner;
import proglog.storage.DurableFiles;

/// Ends a node's part in its cluster, by a path that needs none of JRaft's locks and threads.
/// Thread-safe.
///
/// JRaft's own path leads through the thread that applies entries, and through the node's lock. A
/// failed read can leave either waiting for ever.
final class NodeFailure {

    private static final Logger logger = LoggerFactory.getLogger(NodeFailure.class);

    private final JRaftNode raft;
    private final Path directory;
    private final CompletableFuture<String> reason = new CompletableFuture<>();

    NodeFailure(JRaftNode raft, Path directory) {
        this.raft = raft;
        this.directory = directory;
    }

    /// Completes with the reason when the node has failed.
    CompletableFuture<String> reason() {
        return reason;
    }

    /// Fails the node because its log or its vote has.
    void fail(Throwable cause) {
        String why = describe(cause);
        // Only a majority of other voters can replace the node's files.
        if (cause instanceof CorruptLogException
                && !raft.isOver()
                && raft.node().voters().size() > 2) {
            note(DirectoryOwner.DAMAGE_NOTE, why);
        }
        fail(why);
    }

    /// Why `cause` happened. JRaft's own exception may have only a status.
    static String describe(Throwable cause) {
        return cause instanceof RaftException raft && raft.getMessage() == null
                ? String.valueOf(raft.getStatus().getErrorMsg())
                : String.valueOf(cause.getMessage());
    }

    /// Fails the node because the leader lacks entries that are committed here.
    synchronized void conflict(String why) {
        if (!raft.isOver()) {
            note(DirectoryOwner.CONFLICT_NOTE, why);
            fail(
                    "%s. The files in %s are unchanged, and are set aside when they are opened next"
                            .formatted(why, directory));
        }
    }

    private void note(String file, String why) {
        try {
            DurableFiles.replace(directory.resolve(file), why + System.lineSeparator());
        } catch (IOException e) {
            logger.warn("the {} could not be recorded for the next start: {}", file, e.toString());
        }
    }

    /// Fails the node, unless it has failed or is closed. It is isolated at once.
    void fail(String why) {
        if (!raft.isOver() && reason.complete(why)) {
            Thread.ofPlatform().daemon().name("raft-fail").start(() -> tell(why));
        }
    }

    // Callers first: JRaft may never respond.
    private void tell(String why) {
        raft.leadership().end();
        raft.pending().leadershipLost();
        raft.node().onError(new RaftException(ErrorType.ERROR_TYPE_LOG, RaftError.EIO, "%s", why));
    }
}
