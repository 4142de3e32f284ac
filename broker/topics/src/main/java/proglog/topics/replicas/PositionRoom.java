package proglog.topics.replicas;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import proglog.Deadline;
import proglog.consensus.OwnedPositions;
import proglog.consensus.PositionKey;
import proglog.consensus.Positions;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.Holdings.Claim;

/// Changes the positions of a log on its leader, and shares their names among the principals.
/// Thread-safe.
///
/// @param keepsOwners false while the cluster has a node that would not find an owned position
public record PositionRoom(Positions positions, BooleanSupplier keepsOwners) {

    private static final String ADVICE =
            "reuse a name, or delete some with proglog positions <name> --delete";

    /// Saves as [OwnedPositions#save] does, but rejects a new name beyond the share of `principal`.
    public void save(String principal, String name, long offset, Deadline deadline) {
        String owner = keepsOwners.getAsBoolean() ? principal : "";
        // An earlier version has counted the name for this principal. The position moves to its
        // owner, since a copy might not fit into the share.
        int holder = positions.holder(name);
        boolean moves = !owner.isEmpty() && holder != 0 && holder == Holder.key(owner);
        Runnable admit = moves ? () -> makeRoom(owner, deadline) : admit(owner, name, deadline);
        new OwnedPositions(positions).save(owner, name, offset, admit, deadline);
        if (moves) {
            positions.delete(name, deadline);
        }
    }

    /// Deletes as [OwnedPositions#delete] does.
    public void delete(String principal, String name, Deadline deadline) {
        OwnedPositions owned = new OwnedPositions(positions);
        if (!principal.isEmpty() && !keepsOwners.getAsBoolean()) {
            owned.delete("", name, admit("", name, deadline), deadline);
        }
        owned.delete(principal, name, admit(principal, name, deadline), deadline);
    }

    private Runnable admit(String owner, String name, Deadline deadline) {
        return () -> {
            if (!Holdings.admitsAll(Positions.MAX_NAMES, positions.size() + 1L)) {
                PositionKey key = new PositionKey(name, owner);
                require(positions.holders(), Holder.of(key.owner(), key.name()));
            }
            makeRoom(owner, deadline);
        };
    }

    // Otherwise the log would evict its oldest position, even that of another principal.
    private void makeRoom(String owner, Deadline deadline) {
        if (positions.size() >= Positions.MAX_NAMES) {
            positions.delete(
                    toEvict(positions.applied().keySet(), positions.holders().keySet(), owner),
                    deadline);
        }
    }

    /// The oldest idle name of the owner with the most names, among the owners that have an idle
    /// one. Rejects a further name of `principal` if that owner has fewer names than it has.
    ///
    /// @param stored the names of a full log, with the oldest save first
    static String toEvict(Collection<String> stored, Set<String> inUse, String principal) {
        Map<String, Long> counts =
                stored.stream()
                        .collect(groupingBy(name -> PositionKey.parse(name).owner(), counting()));
        ToLongFunction<String> ofOwner =
                name -> counts.getOrDefault(PositionKey.parse(name).owner(), 0L);
        long own = counts.getOrDefault(PositionKey.shortOwner(principal), 0L);
        return stored.stream()
                .filter(name -> !inUse.contains(name) && ofOwner.applyAsLong(name) >= own)
                .sorted(Comparator.comparingLong(ofOwner).reversed())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the log has %s positions, and %s has %s of them: %s"
                                        .formatted(
                                                stored.size(),
                                                Holder.of(principal, "").describe(),
                                                own,
                                                ADVICE)));
    }

    /// Rejects a further name of `holder`, if the names that may be in use have the keys `holders`.
    static void require(Map<String, Integer> holders, Holder holder) {
        holdings(holders)
                .obstacle(Positions.MAX_NAMES, holder, 1, Claim.NEW)
                .ifPresent(obstacle -> {
                    throw new IllegalArgumentException(
                            "%s of the positions that the log has saved in its last seven days: %s"
                                    .formatted(obstacle, ADVICE));
                });
    }

    /// The used fraction of the share that is the first to reject.
    public static double usage(Positions positions) {
        return holdings(positions.holders()).usage(Positions.MAX_NAMES);
    }

    private static Holdings holdings(Map<String, Integer> holders) {
        Holdings all = new Holdings();
        holders.forEach((stored, holder) -> {
            PositionKey key = PositionKey.parse(stored);
            all.add(Holder.of(key.hasOwner() ? Holder.key(key.owner()) : holder, key.name()), 1);
        });
        return all;
    }
}
