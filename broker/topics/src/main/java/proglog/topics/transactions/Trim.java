package proglog.topics.transactions;

/// Deletes the records below `offset`. A reader that stands behind the last of them has lost
/// nothing, although markers may follow that record. Immutable.
///
/// @param recordsEnd only markers lie between this and `offset`
/// @param committedEnd only markers and aborted records lie between this and `offset`
public record Trim(long offset, long recordsEnd, long committedEnd) {

    /// A trim that knows of no markers.
    public static Trim below(long offset) {
        return new Trim(offset, offset, offset);
    }
}
