package proglog.named;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import proglog.Deadline;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;

/// Merges the edits that a node's replicas make at the same time into one change of the catalogue.
/// Thread-safe.
///
/// Each replica of a new topic edits its partition. One by one, hundreds of partitions would each
/// take a Raft entry on each node, and more when two nodes edit the same partition.
final class CombinedEdits {

    private record Edit(
            LogState partition, UnaryOperator<LogState> change, CompletableFuture<Void> done) {}

    private final BlockingQueue<Edit> waiting = new LinkedBlockingQueue<>();
    private final ReentrantLock committing = new ReentrantLock(true);

    /// Applies `change` to `partition`, unless the partition was deleted or has a new generation.
    /// Waits for the commit in progress, and for the next one.
    ///
    /// @param commit changes the catalogue as its argument says, within a limited time
    void make(
            LogState partition,
            UnaryOperator<LogState> change,
            Consumer<UnaryOperator<CatalogueState>> commit) {
        Edit own = new Edit(partition, change, new CompletableFuture<>());
        waiting.add(own);
        List<Edit> edits = new ArrayList<>();
        committing.lock();
        try {
            if (!own.done().isDone()) {
                waiting.drainTo(edits);
                commit.accept(all -> after(all, edits));
                edits.forEach(edit -> edit.done().complete(null));
            }
        } catch (RuntimeException | Error failure) {
            edits.forEach(edit -> edit.done().completeExceptionally(failure));
        } finally {
            committing.unlock();
        }
        Deadline.never().await(own.done());
    }

    private static CatalogueState after(CatalogueState all, List<Edit> edits) {
        CatalogueState.Builder after = all.toBuilder();
        for (Edit edit : edits) {
            LogState now =
                    after.getLogsOrDefault(
                            edit.partition().getName(), LogState.getDefaultInstance());
            if (Assignments.group(now).equals(Assignments.group(edit.partition()))) {
                after.putLogs(now.getName(), edit.change().apply(now));
            }
        }
        return after.build();
    }
}
