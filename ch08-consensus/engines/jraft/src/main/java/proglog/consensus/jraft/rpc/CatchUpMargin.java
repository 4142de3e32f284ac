package proglog.consensus.jraft.rpc;

/// How many entries a node may lack when it becomes a voter: as many as the leader appends within
/// an election timeout, but never the latest configuration. Thread-safe.
///
/// JRaft's default of 1,000 entries can be the whole log.
final class CatchUpMargin {

    private final long windowNanos;
    private long lastIndex; // at the previous call; guarded by this
    private long lastNanos; // the time of the previous call; guarded by this
    private boolean wasCalled; // guarded by this

    /// @param windowNanos an election timeout; JRaft asks about once in that time
    CatchUpMargin(long windowNanos) {
        this.windowNanos = windowNanos;
    }

    /// The margin at the time `now`.
    ///
    /// @param index the leader's last index
    /// @param configuration the index of the latest configuration
    synchronized int entries(long now, long index, long configuration) {
        long passed = now - lastNanos;
        // The previous call may have been for another node, long ago.
        boolean isRecent = wasCalled && passed < 2 * windowNanos;
        long appended = isRecent ? index - lastIndex : 0;
        long within = appended * windowNanos / Math.max(passed, windowNanos);
        wasCalled = true;
        lastIndex = index;
        lastNanos = now;
        long most = Math.clamp(index - configuration, 0, Integer.MAX_VALUE);
        return (int) Math.clamp(within, 0, most);
    }
}
