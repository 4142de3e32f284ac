package proglog.topics.cluster;

/// What a node tells another one of its time, in milliseconds since 1970. Immutable.
///
/// @param wallMillis what its system's clock shows
/// @param expectedMillis the time on which the nodes have last agreed, continued by its monotonic
///   clock; without one, the latest time that the node thinks possible
public record ClockReading(long wallMillis, long expectedMillis) {

    /// The reading as it was when the asking node's clock showed `askedMillis`. It was taken at
    /// some moment of a call of `tookMillis`, so a slow call alone makes no two clocks differ.
    ClockReading whenAsked(long askedMillis, long tookMillis) {
        long later = Math.clamp(wallMillis - askedMillis, 0, tookMillis);
        return new ClockReading(wallMillis - later, expectedMillis - later);
    }
}
