package proglog.topics.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import proglog.CommitLogException;
import proglog.Deadline;

/// One item of [Edits], with the [Mandate] of the thread that has created it. One thread at a time
/// applies it, and any thread may complete its outcome.
///
/// @param key names what it changes
/// @param change edits a draft. It runs several times, must be idempotent, and may throw
/// @param outcome what `change` has returned when nothing was left to change, or its failure
public record Edit<D extends Edit.Target, T>(
        String key, Function<D, T> change, Runnable mandate, CompletableFuture<T> outcome) {

    /// A draft of the catalogue that can take back its last edit.
    public interface Target {

        /// About how much the last edit adds to a Raft entry; 0 if it has changed nothing.
        long editedBytes();

        /// Keeps the last edit, or takes it back.
        void endEdit(boolean keeps);
    }

    public Edit(String key, Function<D, T> change) {
        this(key, change, Mandate.current(), new CompletableFuture<>());
    }

    /// Edits `draft`, and returns the bytes that are to be proposed for that.
    ///
    /// @param isProposed whether it may have taken effect, which may have ended its mandate
    /// @param retries until when an unavailable partition leaves the outcome open
    long applyTo(D draft, boolean isProposed, Deadline retries) {
        try {
            if (!isProposed) {
                mandate.run();
            }
            T result = change.apply(draft);
            long bytes = draft.editedBytes();
            if (bytes == 0) {
                outcome.complete(result);
            } else {
                mandate.run();
            }
            draft.endEdit(true);
            return bytes;
        } catch (RuntimeException failure) {
            draft.endEdit(false);
            if (!(failure instanceof CommitLogException) || retries.hasPassed()) {
                outcome.completeExceptionally(failure);
            }
            return 0;
        }
    }

    /// Completes the outcome as if this were the only edit, and leaves `draft` as it is.
    public void check(D draft) {
        try {
            outcome.complete(change.apply(draft));
        } catch (RuntimeException failure) {
            outcome.completeExceptionally(failure);
        }
        draft.endEdit(false);
    }
}
