package proglog.kafka.faults;

import java.util.Locale;

/// A fault of production that a correct application survives.
public enum DrawnFault {
    REDELIVERY("commits", "rejected commit, and the member is removed"),
    LOST_ACK("writes and commits", "stored, and not acknowledged"),
    REBALANCE("commits and heartbeats", "rebalance"),
    DISCONNECT("writes and fetches", "disconnect");

    final String requests;
    final String action;

    DrawnFault(String requests, String action) {
        this.requests = requests;
        this.action = action;
    }

    /// Its name in a [DrawPlan].
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
