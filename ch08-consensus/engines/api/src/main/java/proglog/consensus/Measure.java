package proglog.consensus;

/// What a command adds to a log of records. Immutable.
///
/// @param records the number of its records
/// @param timeNanos when they were appended, in nanoseconds since 1970; 0 without records
public record Measure(int records, long timeNanos) {

    /// A command without records.
    public static final Measure NOTHING = new Measure(0, 0);
}
