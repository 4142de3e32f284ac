package proglog.cli.remote;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.OffsetRange;
import proglog.consensus.PositionKey;
import proglog.loadbalance.PositionList;

/// The saved positions in one log.
///
/// @param replaced the positions without an owner whose name a principal has saved since
/// @param caller the owner of the positions that this client saves
/// @param there the offsets of the log
record ListedPositions(
        SelectedLog log,
        Map<PositionKey, Long> offsets,
        Set<PositionKey> replaced,
        String caller,
        OffsetRange there) {

    static ListedPositions of(SelectedLog log, PositionList list, OffsetRange there) {
        Map<PositionKey, Long> offsets = new HashMap<>();
        Set<PositionKey> replaced = new HashSet<>();
        for (PositionList.Entry one : list.entries()) {
            PositionKey key = new PositionKey(one.name(), one.owner());
            offsets.put(key, one.offset());
            if (one.isReplaced()) {
                replaced.add(key);
            }
        }
        return new ListedPositions(log, offsets, replaced, list.caller(), there);
    }

    /// Where `consumer` continues.
    Optional<Long> of(PositionKey consumer) {
        return consumer.offsetIn(offsets);
    }
}
