package proglog.observability;

import java.util.Optional;
import java.util.function.Supplier;
import proglog.Appender;
import proglog.Batch;
import proglog.Deadline;
import proglog.OffsetRange;

/// An appender that counts its appends, and times each from its begin to its response. For one
/// thread that begins appends and one that awaits them.
///
/// @param appender the appender that it measures
record MeteredAppender(Appender appender, LogMeter metrics) implements Appender {

    @Override
    public Begun begin(Batch batch, Deadline deadline) {
        long begun = System.nanoTime();
        return timed(counted(() -> appender.begin(batch, deadline)), batch, begun);
    }

    @Override
    public Optional<Begun> tryBegin(Batch batch, Deadline deadline) {
        long begun = System.nanoTime();
        return counted(() -> appender.tryBegin(batch, deadline))
                .map(append -> timed(append, batch, begun));
    }

    @Override
    public Begun beginEncoded(Batch batch, byte[] encoded, Deadline deadline) {
        long begun = System.nanoTime();
        return timed(counted(() -> appender.beginEncoded(batch, encoded, deadline)), batch, begun);
    }

    private <T> T counted(Supplier<T> step) {
        try {
            return step.get();
        } catch (RuntimeException failure) {
            metrics.failed("append", failure);
            throw failure;
        }
    }

    private Begun timed(Begun append, Batch batch, long begun) {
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
        OffsetRange offsets = counted(append::await);
        metrics.appended(batch.values(), System.nanoTime() - begun);
        return offsets;
    }
}
