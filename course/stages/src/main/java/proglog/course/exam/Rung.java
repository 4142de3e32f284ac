package proglog.course.exam;

/// An idea that makes the model answer cheaper, and the count that follows from it.
enum Rung {
    /// Raft's sync of each entry, and no other.
    SYNC_ONCE(
            "Sync once",
            "syncs for %s appends in a row".formatted(AppendCounts.APPENDS),
            AppendCounts.APPENDS),
    /// One entry for the first append, and one for all that have arrived meanwhile.
    SHARE_AN_ENTRY(
            "Share an entry", "entries for %s appends at once".formatted(AppendCounts.APPENDS), 2),
    /// A follower waits for up to twice its election timeout.
    FAIL_OVER_SOONER(
            "Fail over sooner", "ticks for a failover", 2 * FailoverCount.SAFE_TIMEOUT_TICKS);

    private final String title;
    private final String unit;
    private final int limit;

    Rung(String title, String unit, int limit) {
        this.title = title;
        this.unit = unit;
        this.limit = limit;
    }

    /// What the reader is told about a node with this count.
    String line(int count) {
        return "  [%s] %-17s %3s %s; the limit is %s"
                .formatted(count <= limit ? "x" : " ", title, count, unit, limit);
    }
}
