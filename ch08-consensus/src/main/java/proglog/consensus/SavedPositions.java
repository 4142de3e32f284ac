package proglog.consensus;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.EOFException;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/// The saved positions, by name. Bounded: the one that was saved longest ago is evicted first, and
/// the leader rejects a further name while that one may be in use ([#OLDEST_SAVE]). Not
/// thread-safe, but any thread may find the id of the log.
///
/// Reads do not change the order, so all replicas evict the same position.
///
/// The id of the log travels as a position under a reserved name, in commands and in snapshots: a
/// node of an earlier version would stop at a new kind of command, but it keeps this one.
public final class SavedPositions {

    /// The greatest number of names.
    public static final int MAX_NAMES = 10_000;

    /// The name under which the id of the log is saved.
    public static final String LOG_ID = "(id of the log)";

    /// No position has this name. [#find] returns for it the time of the save that a further name
    /// would displace, if there is no room for one.
    public static final String OLDEST_SAVE = "";

    private final Map<String, Long> savedAt = new HashMap<>(); // the time of the last record then
    private final Map<String, Long> byName = new LinkedHashMap<>(); // the oldest save comes first
    private final Map<String, Integer> holders = new HashMap<>(); // those that are not 0
    private volatile long logId; // 0 if none was saved

    /// Saves `position` in a log without records.
    public void save(PositionCommand position) {
        save(position, 0);
    }

    /// Saves `position` in a log whose last record is of the time `timeNanos`.
    public void save(PositionCommand position, long timeNanos) {
        if (position.name().equals(LOG_ID)) {
            logId = position.offset();
            return;
        }
        byName.remove(position.name());
        savedAt.remove(position.name());
        if (position.offset() == PositionCommand.DELETED) {
            holders.remove(position.name());
            return;
        }
        if (position.holder() != 0) {
            holders.put(position.name(), position.holder());
        }
        byName.put(position.name(), position.offset());
        savedAt.put(position.name(), timeNanos);
        if (byName.size() > MAX_NAMES) {
            save(new PositionCommand(byName.keySet().iterator().next(), PositionCommand.DELETED));
        }
    }

    /// Writes when each position was saved, and then the holders if there are any, for
    /// [#readTimesFrom]. Nothing may follow.
    public void writeTimesTo(DataOutput target) throws IOException {
        for (String name : byName.keySet()) {
            target.writeLong(savedAt.getOrDefault(name, 0L));
        }
        for (String name : holders.isEmpty() ? List.<String>of() : byName.keySet()) {
            target.writeInt(holder(name));
        }
    }

    /// Reads the times and the holders of the positions that [#readFrom] has read.
    public void readTimesFrom(DataInput source) throws IOException {
        savedAt.clear();
        for (String name : byName.keySet()) {
            savedAt.put(name, source.readLong());
        }
        try {
            for (String name : byName.keySet()) {
                holders.put(name, source.readInt());
            }
            holders.values().removeIf(holder -> holder == 0);
        } catch (EOFException _) {
            holders.clear(); // no position has a holder
        }
    }

    /// The [PositionCommand#holder] of `name`.
    public int holder(String name) {
        return holders.getOrDefault(name, 0);
    }

    /// Takes all positions to be saved at `timeNanos`.
    public void date(long timeNanos) {
        savedAt.clear();
        byName.keySet().forEach(name -> savedAt.put(name, timeNanos));
    }

    public OptionalLong find(String name) {
        if (name.equals(LOG_ID)) {
            return logId == 0 ? OptionalLong.empty() : OptionalLong.of(logId);
        }
        if (name.equals(OLDEST_SAVE) && byName.size() >= MAX_NAMES) {
            return OptionalLong.of(savedAt.getOrDefault(byName.keySet().iterator().next(), 0L));
        }
        Long found = byName.get(name);
        return found == null ? OptionalLong.empty() : OptionalLong.of(found);
    }

    /// All positions, those that were saved longest ago first.
    public Map<String, Long> all() {
        return Collections.unmodifiableMap(new LinkedHashMap<>(byName));
    }

    /// The number of names.
    public int size() {
        return byName.size();
    }

    /// The names that were saved after `timeNanos`.
    public List<String> savedAfter(long timeNanos) {
        return byName.keySet().stream()
                .filter(name -> savedAt.getOrDefault(name, 0L) > timeNanos)
                .toList();
    }

    /// Deletes all positions.
    public void clear() {
        byName.clear();
        holders.clear();
    }

    /// Writes all positions for [#readFrom].
    public void writeTo(DataOutput target) throws IOException {
        target.writeInt(byName.size() + (logId == 0 ? 0 : 1));
        for (Map.Entry<String, Long> one : byName.entrySet()) {
            target.writeUTF(one.getKey());
            target.writeLong(one.getValue());
        }
        if (logId != 0) {
            target.writeUTF(LOG_ID);
            target.writeLong(logId);
        }
    }

    /// Replaces all positions by those that [#writeTo] has written.
    public void readFrom(DataInput source) throws IOException {
        byName.clear();
        holders.clear();
        for (int names = source.readInt(); names > 0; names--) {
            byName.put(source.readUTF(), source.readLong());
        }
        logId = Objects.requireNonNullElse(byName.remove(LOG_ID), 0L);
    }
}
