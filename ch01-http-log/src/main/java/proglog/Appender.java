package proglog;

import java.util.Optional;

/// Appends batches in order, and does not wait for one before it begins the next. One thread at a
/// time begins, and one at a time may wait for the results.
///
/// If a batch fails, all batches after it fail, too. So no batch is missing in the middle. The
/// caller must wait for the result of every batch.
public interface Appender {

    /// Begins to append `batch`.
    ///
    /// An invalid batch, such as one that is too large, fails here with an
    /// [IllegalArgumentException]. It has no effect on the batches after it.
    Begun begin(Batch batch, Deadline deadline);

    /// The same if neither this call nor [Begun#whenDone] has to wait; otherwise it does nothing,
    /// and returns empty.
    default Optional<Begun> tryBegin(Batch batch, Deadline deadline) {
        return Optional.empty();
    }

    /// Like [#begin], for a caller that also has the batch in the log's own format, and gives up
    /// that array. The log may store `encoded` without a copy, or ignore it.
    default Begun beginEncoded(Batch batch, byte[] encoded, Deadline deadline) {
        return begin(batch, deadline);
    }

    /// A batch whose append has begun.
    interface Begun {

        /// Waits until the batch is appended and returns its offsets, or fails like
        /// [CommitLog#append]. Call it once for each batch, in the order in which they were begun.
        OffsetRange await();

        /// Runs `action`, which calls [#await], when that need not wait any more: on this thread,
        /// or later on one that `action` must not block.
        default void whenDone(Runnable action) {
            action.run();
        }
    }
}
