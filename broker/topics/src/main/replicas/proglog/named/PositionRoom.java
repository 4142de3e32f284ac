package proglog.named;

import java.util.Map;
import proglog.Deadline;
import proglog.consensus.Positions;
import proglog.named.Holdings.Claim;

/// Shares the names of a log's saved positions among the principals that have first saved them.
/// Thread-safe.
///
/// @param registry stores the format in which a position names its holder
record PositionRoom(RegistryEditor registry) {

    // So few names crowd out no other, and a cluster that has no more need not write the format.
    private static final int UNCOUNTED = Positions.MAX_NAMES / 10;

    /// Saves as [Positions#save] does, but rejects a new name beyond the share of `principal`.
    void save(Positions positions, String principal, String name, long offset, Deadline deadline) {
        positions.save(name, offset, () -> admit(positions, principal, name, deadline), deadline);
    }

    private int admit(Positions positions, String principal, String name, Deadline deadline) {
        FormatGate gate = registry.editor().gate();
        int names = positions.size();
        if (names > 0 && names % UNCOUNTED == 0 && !gate.mayUse(ClusterFormat.SHARES)) {
            var _ =
                    registry.reports()
                            .askAll(); // the nodes of a cluster without topics do not poll
        }
        boolean isStored =
                names >= UNCOUNTED && !principal.isEmpty() && gate.mayUse(ClusterFormat.SHARES);
        Holder holder = Holder.of(isStored ? principal : "", name);
        if (!Holdings.admitsAll(Positions.MAX_NAMES, names + 1L)) {
            require(positions.holders(), holder);
        }
        if (isStored) {
            registry.use(ClusterFormat.SHARES, "the holders of positions", deadline);
        }
        return holder.key();
    }

    /// Rejects a further name of `holder`, if the names that may be in use have the keys `holders`.
    static void require(Map<String, Integer> holders, Holder holder) {
        holdings(holders)
                .obstacle(Positions.MAX_NAMES, holder, 1, Claim.NEW)
                .ifPresent(obstacle -> {
                    throw new IllegalArgumentException(
                            obstacle
                                    + " of the positions that the log has saved in its last seven"
                                    + " days: reuse a name, or delete some with proglog positions"
                                    + " <name> --delete");
                });
    }

    /// The used fraction of the share that is the first to reject.
    static double usage(Positions positions) {
        return holdings(positions.holders()).usage(Positions.MAX_NAMES);
    }

    private static Holdings holdings(Map<String, Integer> holders) {
        Holdings all = new Holdings();
        holders.forEach((name, key) -> all.add(Holder.of(key, name), 1));
        return all;
    }
}
