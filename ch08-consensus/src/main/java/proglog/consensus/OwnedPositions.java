package proglog.consensus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import proglog.Deadline;

/// Gives each principal its own names among a log's [Positions]. Thread-safe.
///
/// A position without an owner comes from an earlier version, from a client without a principal or
/// from an operator. It holds for each principal that has not saved that name since. No principal's
/// save or deletion changes it, so it does not matter which principal saves first.
///
/// In all methods, an empty `owner` means the position without an owner.
public final class OwnedPositions {

    // The offset of a deleted position that must still hide the one without an owner.
    private static final long TOMBSTONE = PositionCommand.DELETED - 1;

    private final Positions positions;

    /// A position in a list.
    ///
    /// @param isReplaced whether it has no owner, and a principal has saved or deleted its name
    ///   since
    public record Entry(PositionKey key, long offset, boolean isReplaced) {}

    public OwnedPositions(Positions positions) {
        this.positions = positions;
    }

    /// As [Positions#save].
    ///
    /// @param admit runs before a further key is stored, for one key at a time; it may throw
    public void save(String owner, String name, long offset, Runnable admit, Deadline deadline) {
        if (offset == TOMBSTONE) {
            throw new IllegalArgumentException("the offset %s is reserved".formatted(offset));
        }
        store(key(owner, name), offset, admit, deadline);
    }

    /// As [Positions#delete]. The owner's next consumer of that name starts at the first record.
    public void delete(String owner, String name, Runnable admit, Deadline deadline) {
        PositionKey key = key(owner, name);
        if (key.hasOwner() && hasOwnerless(key.shortName(), deadline)) {
            store(key, TOMBSTONE, admit, deadline);
        } else {
            positions.delete(key.stored(), deadline);
        }
    }

    private boolean hasOwnerless(String shortName, Deadline deadline) {
        return positions.all(deadline).keySet().stream()
                .map(PositionKey::parse)
                .anyMatch(key -> !key.hasOwner() && key.shortName().equals(shortName));
    }

    private void store(PositionKey key, long offset, Runnable admit, Deadline deadline) {
        positions.save(
                key.stored(),
                offset,
                () -> {
                    admit.run();
                    return 0; // the key names the holder
                },
                deadline);
    }

    private static PositionKey key(String owner, String name) {
        var _ = new PositionCommand(name, 0); // checks the length before the key shortens it
        if (name.contains(PositionKey.SEPARATOR) || name.equals(SavedPositions.LOG_ID)) {
            throw new IllegalArgumentException("the name '%s' is reserved".formatted(name));
        }
        return new PositionKey(name, owner);
    }

    /// Where the consumer `name` of `owner` continues, as [Positions#find] says it.
    public OptionalLong find(String owner, String name, Deadline deadline) {
        String own = new PositionKey(name, owner).stored();
        return positions.all(deadline).entrySet().stream()
                .filter(one -> one.getKey().equals(own) || one.getKey().equals(name))
                .mapToLong(Map.Entry::getValue)
                .reduce((_, later) -> later)
                .stream()
                .filter(offset -> offset != TOMBSTONE)
                .findAny();
    }

    /// The positions in `stored`, each with the offset that [#find] returns for it.
    ///
    /// @param stored as [Positions#all] returns them, with the oldest save first
    public static List<Entry> list(Map<String, Long> stored) {
        Map<String, Long> laterOwnerless = new HashMap<>();
        Set<String> laterOwned = new HashSet<>();
        List<Entry> entries = new ArrayList<>();
        for (Map.Entry<String, Long> one : List.copyOf(stored.entrySet()).reversed()) {
            PositionKey key = PositionKey.parse(one.getKey());
            String name = key.shortName();
            if (key.hasOwner()) {
                laterOwned.add(name);
                long offset = laterOwnerless.getOrDefault(name, one.getValue());
                if (one.getValue() != TOMBSTONE) {
                    entries.add(new Entry(key, offset, false));
                }
            } else {
                laterOwnerless.put(name, one.getValue());
                entries.add(new Entry(key, one.getValue(), laterOwned.contains(name)));
            }
        }
        return entries.reversed();
    }
}
