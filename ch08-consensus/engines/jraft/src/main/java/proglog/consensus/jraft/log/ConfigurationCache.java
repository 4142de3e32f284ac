package proglog.consensus.jraft.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import proglog.Bytes;

/// The configurations in a log. Each health check asks for them, and they seldom change.
/// Thread-safe.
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
                found.add(entry(index, known.epoch() == epoch ? known.oldestFirst() : List.of()));
                index = found.getLast().header().configuration();
            }
            known = new Cached(epoch, first, latest, List.copyOf(found.reversed()));
            cached = known;
        }
        return known.oldestFirst();
    }

    // An entry is read once: its file may be corrupt later.
    private RaftEntry entry(long index, List<RaftEntry> known) {
        return known.stream()
                .filter(entry -> entry.index() == index)
                .findFirst()
                // A copy: the entry shares its array with all that was read ahead.
                .orElseGet(() ->
                        RaftEntry.decode(
                                index, Bytes.wrap(entries.apply(index).value().toByteArray())));
    }
}
