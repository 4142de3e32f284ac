package proglog.consensus.positions;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import proglog.consensus.Positions;

/// The saved positions, by name. Bounded: the one that was saved longest ago is forgotten first.
/// For one thread at a time.
///
/// Reads do not change the order, so all replicas forget the same position.
public final class SavedPositions {

    private final Map<String, Long> byName = new LinkedHashMap<>(); // the oldest save comes first

    public void save(PositionCommand position) {
        byName.remove(position.name());
        byName.put(position.name(), position.offset());
        if (byName.size() > Positions.MAX_NAMES) {
            Iterator<String> eldestFirst = byName.keySet().iterator();
            eldestFirst.next();
            eldestFirst.remove();
        }
    }

    public OptionalLong find(String name) {
        Long found = byName.get(name);
        return found == null ? OptionalLong.empty() : OptionalLong.of(found);
    }

    /// All positions, those that were saved longest ago first.
    public Map<String, Long> all() {
        return Collections.unmodifiableMap(new LinkedHashMap<>(byName));
    }

    /// Forgets all positions.
    public void clear() {
        byName.clear();
    }

    /// Writes all positions for [#readFrom].
    public void writeTo(DataOutput target) throws IOException {
        target.writeInt(byName.size());
        for (Map.Entry<String, Long> one : byName.entrySet()) {
            target.writeUTF(one.getKey());
            target.writeLong(one.getValue());
        }
    }

    /// Replaces all positions by those that [#writeTo] has written.
    public void readFrom(DataInput source) throws IOException {
        byName.clear();
        for (int names = source.readInt(); names > 0; names--) {
            byName.put(source.readUTF(), source.readLong());
        }
    }
}
