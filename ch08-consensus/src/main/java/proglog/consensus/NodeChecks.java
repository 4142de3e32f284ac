package proglog.consensus;

import java.util.Optional;
import proglog.observability.Health;

/// The health checks of a node of a cluster.
public final class NodeChecks {

    private NodeChecks() {}

    /// Adds the checks of the node `self` to `health`: `node` fails until a restart; `disk`,
    /// `leader` and `vote` may pass again by themselves.
    public static void add(Health health, Consensus<?> consensus, ClusterNode self) {
        health.addLive("node", () -> failure(consensus));
        health.addReady("disk", consensus::obstacle);
        health.addReady("leader", () -> leader(consensus));
        health.addReady("vote", new VoterCheck(consensus, self, System::nanoTime));
    }

    private static Optional<String> failure(Consensus<?> consensus) {
        return consensus.failure().isDone()
                ? Optional.of("out of service until it is restarted")
                : Optional.empty();
    }

    private static Optional<String> leader(Consensus<?> consensus) {
        return consensus.leadership().leader().isPresent()
                ? Optional.empty()
                : Optional.of("no leader is known");
    }
}
