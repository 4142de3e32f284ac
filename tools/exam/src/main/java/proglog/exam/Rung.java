package proglog.exam;

/// An aim between the model answer and production. Each is a ratio to the model answer in the same
/// run, because machines differ more than designs do.
enum Rung {
    SYNC_ONCE(
            "Sync once: twice the model answer's appends/s",
            "Raft has synced each record already, so your log's files can take many at a time."),
    SHARE_AN_ENTRY(
            "Share an entry: three times the model answer's appends/s",
            "Let the appends that arrive during one round of Raft travel together in the next."),
    FAIL_OVER_SOONER(
            "Fail over sooner: that rate, and two thirds of the model answer's failover",
            "A node that no longer stalls on its disk can afford a shorter election timeout.");

    private final String aim;
    private final String idea;

    Rung(String aim, String idea) {
        this.aim = aim;
        this.idea = idea;
    }

    String aim() {
        return aim;
    }

    String idea() {
        return idea;
    }

    boolean isReached(Scorecard.Line own, Scorecard.Line model) {
        return switch (this) {
            case SYNC_ONCE -> own.appendsPerSecond() >= 2 * model.appendsPerSecond();
            case SHARE_AN_ENTRY -> own.appendsPerSecond() >= 3 * model.appendsPerSecond();
            case FAIL_OVER_SOONER ->
                    SHARE_AN_ENTRY.isReached(own, model)
                            && 3 * own.failoverSeconds() <= 2 * model.failoverSeconds();
        };
    }
}
