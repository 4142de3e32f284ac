package proglog.named;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;

/// Reads and changes what the catalogue says about the replicas of a log.
final class Assignments {

    /// The replicas of each log, in a cluster with at least this many nodes.
    static final int REPLICATION_FACTOR = 3;

    private Assignments() {}

    /// The name of the Raft group of `log`.
    static String group(LogState log) {
        return "log-" + Long.toHexString(log.getId()) + "-" + log.getGeneration();
    }

    /// Which cluster has created the log `id`.
    static int origin(long id) {
        return (int) (id >>> Integer.SIZE);
    }

    static Optional<CopyState> on(LogState log, String node) {
        return log.getCopiesList().stream().filter(copy -> copy.getNode().equals(node)).findAny();
    }

    /// The replicas of `log` that are not leaving, the preferred leader first.
    static List<CopyState> staying(LogState log) {
        return log.getCopiesList().stream().filter(copy -> !copy.getIsLeaving()).toList();
    }

    /// Whether the replica has all that a voter should have, unless it lags.
    static boolean votes(CopyState copy) {
        return copy.getPhase() == Phase.PHASE_FOUNDER || copy.getPhase() == Phase.PHASE_VOTER;
    }

    /// Whether the replica leaves before it has become a voter, because its move was cancelled.
    static boolean isWithdrawn(CopyState copy) {
        return copy.getIsLeaving() && !votes(copy);
    }

    /// `log` with `change` applied to its replica on `node`.
    static LogState with(LogState log, String node, Consumer<CopyState.Builder> change) {
        LogState.Builder changed = log.toBuilder();
        changed.getCopiesBuilderList().stream()
                .filter(copy -> copy.getNode().equals(node))
                .forEach(change);
        return changed.build();
    }

    /// `log` with its replica on `node` as the preferred leader, if it has one there.
    static LogState preferring(LogState log, String node) {
        List<CopyState> copies = new ArrayList<>(log.getCopiesList());
        copies.sort(Comparator.comparing(copy -> !copy.getNode().equals(node)));
        return log.toBuilder().clearCopies().addAllCopies(copies).build();
    }

    /// `log` in which `seen` has moved on to `phase`, unless that replica has changed meanwhile.
    static LogState advanced(LogState log, CopyState seen, Phase phase) {
        return with(
                log,
                seen.getNode(),
                copy -> {
                    if (copy.getTicket() == seen.getTicket()
                            && copy.getPhase() == seen.getPhase()) {
                        copy.setPhase(phase);
                    }
                });
    }

    /// `log` without the replica on `node`, if that replica is leaving.
    static LogState without(LogState log, String node) {
        return log.toBuilder()
                .clearCopies()
                .addAllCopies(
                        log.getCopiesList().stream()
                                .filter(copy ->
                                        !copy.getNode().equals(node) || !copy.getIsLeaving())
                                .toList())
                .build();
    }
}
