package proglog.cli.remote;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import proglog.consensus.PositionKey;
import proglog.security.PrincipalName;
import proglog.text.VisibleText;

/// Finds the positions that the user of `proglog positions` means.
///
/// @param known the listed positions
/// @param caller the owner of the positions that this client saves
record ConsumerChoice(SortedSet<PositionKey> known, String caller) {

    /// Stands for the owner of a position that has none.
    static final String NO_OWNER = "-";

    static String shownOwner(PositionKey key) {
        return key.hasOwner() ? key.owner() : NO_OWNER;
    }

    /// The name that `typed` stands for: it can be typed as the list prints it.
    String name(String typed) {
        return asListed(typed, known.stream().map(PositionKey::name).toList()).orElse(typed);
    }

    /// The owner that `typed` stands for, as the list prints it or as a rule of the ACL spells it.
    String owner(String typed) {
        return typed.equals(NO_OWNER)
                ? ""
                : asListed(typed, known.stream().map(PositionKey::owner).toList())
                        .orElseGet(() -> PositionKey.shortOwner(PrincipalName.of(typed)));
    }

    private static Optional<String> asListed(String typed, List<String> listed) {
        return listed.contains(typed)
                ? Optional.of(typed)
                : listed.stream().filter(one -> VisibleText.line(one).equals(typed)).findFirst();
    }

    /// The positions of `name`, of all owners.
    List<PositionKey> named(String name) {
        String shortName = new PositionKey(name, "").shortName();
        return known.stream().filter(key -> key.shortName().equals(shortName)).toList();
    }

    /// The owner whose position of `name` is to change, if the user has named none: the caller if
    /// it has one, or else the only principal that has one, or else no owner.
    String likelyOwner(String name) {
        List<String> owners =
                named(name).stream().filter(PositionKey::hasOwner).map(PositionKey::owner).toList();
        if (owners.contains(caller)) {
            return caller;
        }
        if (owners.size() > 1) {
            throw new IllegalArgumentException(
                    "several principals have a consumer '%s': choose one of %s with --owner"
                            .formatted(
                                    VisibleText.line(name),
                                    owners.stream().map(VisibleText::line).collect(joining("; "))));
        }
        return owners.isEmpty() ? "" : owners.getFirst();
    }

    /// Whether `name` is known only as that of other principals' consumers.
    boolean isOfOthers(String name) {
        List<PositionKey> keys = named(name);
        return !keys.isEmpty()
                && keys.stream().allMatch(key -> key.hasOwner() && !key.owner().equals(caller));
    }
}
