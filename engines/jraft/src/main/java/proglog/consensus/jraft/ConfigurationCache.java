package proglog.consensus.jraft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import proglog.Bytes;

/// The configurations in a log. Each health check asks for them, and they seldom change. For many
/// threads.
final class ConfigurationCache {

    private final LongFunction<RaftEntry> entries;
    private volatile Cached cached = new Cached(-1, 0, 0, List.of()); // any thread may replace it

    private record Cached(long epoch, long first, long latest, List<RaftEntry> oldestFirst) {}

    /// @param entries reads the entry at an index
    ConfigurationCache(LongFunction<RaftEntry> entries) {
        this.entries = entries;
    }

    /// The configurations of a log in this `epoch` that begins at the index `first`, oldest first.
    /// `latest` is the index of the last one; each one's header has that of the one before.
    List<RaftEntry> of(long epoch, long first, long latest) {
        Cached known = cached;
        if (known.epoch() != epoch || known.first() != first || known.latest() != latest) {
            List<RaftEntry> found = new ArrayList<>();
            for (long index = latest; index >= first; ) {
                RaftEntry entry = entries.apply(index);
                // A copy: the entry shares its array with all that was read ahead.
                found.add(RaftEntry.decode(index, Bytes.wrap(entry.value().toByteArray())));
                index = entry.header().configuration();
            }
            known = new Cached(epoch, first, latest, List.copyOf(found.reversed()));
            cached = known;
        }
        return known.oldestFirst();
    }
}
