package proglog.storage;

/// When appended records are synced to the disk.
///
/// Under every policy a segment is synced before the next one begins.
public enum SyncPolicy {
    /// Before the append returns. Threads that append at the same time share one sync.
    EVERY_APPEND,
    /// At the configured interval. A power failure loses the records after the last sync.
    INTERVAL,
    /// When the segment is full or the log is closed. A power failure may lose a whole segment.
    ROLL
}
