package proglog.storage;

/// Receives events about a log's files, for metrics.
///
/// The log waits for each call. So a listener must be fast and must not call the log. Several
/// threads may call it at the same time. Its exceptions are logged and have no other effect. The
/// size of the log is available from [SegmentedLog#segments].
public interface StorageListener {

    /// Ignores all events.
    StorageListener NONE = new StorageListener() {};

    /// A sync has put `bytes` on the disk, and took `nanos`.
    default void synced(long bytes, long nanos) {}

    /// A segment is full, and a new one has begun.
    default void rolled(SegmentInfo full) {}

    /// Retention has deleted the oldest segment.
    default void dropped(SegmentInfo oldest) {}
}
