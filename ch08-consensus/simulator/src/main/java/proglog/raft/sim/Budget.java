package proglog.raft.sim;

/// What something may cost on a [CalmNetwork]. The lesson has the same table.
enum Budget {
    IDLE("an idle cluster", 40, 40, 0),
    APPEND("one append", 1, 15, 2),
    BURST("20 appends at once", 22, 100, 160),
    REPAIR("a repair", 70, 90, 80);

    /// From the moment when the followers have written the log until the leader has applied it.
    static final int COMMIT_TICKS = 2;

    /// From then until the followers have applied it.
    static final int APPLY_TICKS = 8;

    final String title;
    final int ticks; // until the followers have written the log; or for which nothing happens
    final int requests; // to each follower, until it has applied the log
    final int entries; // in those requests; a snapshot counts as one

    Budget(String title, int ticks, int requests, int entries) {
        this.title = title;
        this.ticks = ticks;
        this.requests = requests;
        this.entries = entries;
    }
}
