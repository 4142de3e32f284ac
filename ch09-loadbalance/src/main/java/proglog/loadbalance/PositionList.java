package proglog.loadbalance;

import java.util.List;
import proglog.cluster.v1.ListPositionsResponse;

/// The saved positions of a log, with their owners. Immutable.
///
/// @param caller the owner of the positions that this client saves
/// @param omission what the list lacks, and why; empty if it is complete
public record PositionList(List<Entry> entries, String caller, String omission) {

    /// One position.
    ///
    /// @param owner the principal; empty if the position has none
    /// @param isReplaced whether it has no owner, and a principal has saved or deleted its name
    ///   since
    public record Entry(String name, String owner, long offset, boolean isReplaced) {}

    /// Copies the entries.
    public PositionList {
        entries = List.copyOf(entries);
    }

    static PositionList of(ListPositionsResponse response) {
        return new PositionList(
                response.getPositionsList().stream()
                        .map(one ->
                                new Entry(
                                        one.getName(),
                                        one.getOwner(),
                                        one.getOffset(),
                                        one.getIsReplaced()))
                        .toList(),
                response.getCaller(),
                response.getOmission());
    }

    /// The entries that are not replaced.
    public List<Entry> current() {
        return entries.stream().filter(one -> !one.isReplaced()).toList();
    }
}
