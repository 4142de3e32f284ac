package proglog.observability;

import proglog.Appender;
import proglog.Batch;
import proglog.Deadline;
import proglog.OffsetRange;

/// An appender that counts its appends, and times each from its begin to its answer. For one thread
/// that begins appends and one that awaits them.
///
/// @param appender the appender that it measures
record MeteredAppender(Appender appender, LogMetrics metrics) implements Appender {

    @Override
    public Begun begin(Batch batch, Deadline deadline) {
        long begun = System.nanoTime();
        Begun append;
        try {
            append = appender.begin(batch, deadline);
        } catch (RuntimeException failure) {
            metrics.failed("append", failure);
            throw failure;
        }
        return new Begun() {

            @Override
            public OffsetRange await() {
                return ended(append, batch, begun);
            }

            @Override
            public void whenDone(Runnable action) {
                append.whenDone(action);
            }
        };
    }

    private OffsetRange ended(Begun append, Batch batch, long begun) {
        try {
            OffsetRange offsets = append.await();
            metrics.appended(batch.values(), System.nanoTime() - begun);
            return offsets;
        } catch (RuntimeException failure) {
            metrics.failed("append", failure);
            throw failure;
        }
    }
}
