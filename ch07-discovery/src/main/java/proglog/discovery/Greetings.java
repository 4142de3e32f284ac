package proglog.discovery;

import java.util.Optional;

/// Runs the [HandshakeCheck] for a node whose [ClusterChoice] may change. Thread-safe.
///
/// ```text
///   node without data                 node of a restored cluster
///        | hello: proglog ------------------->|
///        |<------ hello: proglog/restored-... |   instead of a rejection
///        | hello: proglog/restored-... ------>|   a node with data closes here
///        |<------ hello: proglog/restored-... |
/// ```
///
/// @param configured the check with the id of the node's settings
/// @param choice empty if that id is final
record Greetings(HandshakeCheck configured, Optional<ClusterChoice> choice) {

    private static final String ADVICE =
            "; a restore or a recovery has separated them. To move a node into the other cluster,"
                    + " start it with an empty data directory";

    /// What this node says of itself now.
    Hello self() {
        Hello own = configured.self();
        return choice.map(
                        now -> new Hello(now.clusterId(), own.name(), own.address(), own.startId()))
                .orElse(own);
    }

    Verdict judge(Hello other) {
        boolean isOfNamesake = meet(other);
        Verdict verdict = new HandshakeCheck(self(), configured.view()).judge(other);
        return isOfNamesake && verdict instanceof Verdict.Refused(String reason)
                ? new Verdict.Refused(reason + ADVICE)
                : verdict;
    }

    /// Lets the choice hear of `other`. Returns whether that node is then of another cluster with
    /// the same name.
    boolean meet(Hello other) {
        return choice.isPresent() && choice.get().meet(other.clusterId()) && !isOfOwnCluster(other);
    }

    /// Whether a connection with `other` may be used. This node may have chosen again since its
    /// handshake.
    boolean isOfOwnCluster(Hello other) {
        return other.clusterId().equals(self().clusterId());
    }
}
