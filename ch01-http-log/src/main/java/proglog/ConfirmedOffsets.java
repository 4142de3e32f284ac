package proglog;

/// Asks a log for offsets that its leader has confirmed.
public final class ConfirmedOffsets {

    private ConfirmedOffsets() {}

    /// The offsets of `log`, with every record that was acknowledged before this call. A replica's
    /// own offsets may be stale, so this makes a linearizable read past the end.
    public static OffsetRange of(CommitLog log, Deadline deadline) {
        try {
            var _ = log.read(Long.MAX_VALUE - 1, Consistency.LINEARIZABLE, deadline);
            return log.offsets();
        } catch (OffsetOutOfRangeException pastEnd) {
            return pastEnd.range();
        }
    }
}
